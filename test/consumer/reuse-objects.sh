#!/bin/sh
# SPDX-License-Identifier: MIT
# reuse-objects.sh BUILD COMPILER ARGUMENT...
# A compiler launcher for a project that takes this one as a part. Where BUILD has the object already,
# it only preprocesses, which finds missing folders and definitions, and copies that object.
set -eu
build=$1
shift
object="" previous=""
for argument in "$@"; do
  [ "$previous" != -o ] || object=$argument
  previous=$argument
done
existing=$build/${object#_deps/neural-consensus-build/}
[ "$existing" != "$build/$object" ] && [ -f "$existing" ] || exec "$@"
"$@" -E
cp "$existing" "$object"
