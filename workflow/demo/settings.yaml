# The scenario of each size. `demo` is scripts/demo.sh; `smoke` checks that every step works.

demo:
  sizes:
    demo: {live: configs/live-five-regions.ini}
    smoke: {live: configs/live-smoke.ini}
