"""What the judge of byzantine behaviour finds provable, on traces that are written by hand."""

import json
import tempfile
import unittest
from pathlib import Path

import pandas as pd

from workflow.evidence.judge import judge
from workflow.evidence.scenarios import describe, describe_tendermint
from workflow.evidence.table import OFFENCES, complaint, summarise


def receive(time, who, sender, term, kind, name="Receive", **fields):
    message = {"from": str(sender), "to": str(who), "term": term, "type": kind, **fields}
    event = {"t": time, "nid": str(who if name == "Receive" else sender), "name": name, "msg": message}
    return json.dumps(event)


def happens(time, who, name, term=0):
    return json.dumps({"t": time, "nid": str(who), "name": name, "term": term})


def vote(time, who, sender, term):
    return receive(time, who, sender, term, "RequestVoteReply", granted=True, preVote=False)


def append(time, who, sender, term, previous, entries, name="Receive"):
    return receive(
        time, who, sender, term, "AppendEntries", name, prevLogIndex=previous, round=1, entries=entries
    )


def ack(time, who, sender, term, previous, match, round_=1):
    return receive(
        time, who, sender, term, "AppendEntriesReply", success=True,
        prevLogIndex=previous, matchIndex=match, round=round_,
    )


LIAR = ["1,,byzantine-lying,3,"]  # server 3 lies from second 1 on


def judged(lines, proofs, faults, trace="raft-trace.ndjson"):
    """What the judge says of a run of 30 s with these files."""
    with tempfile.TemporaryDirectory() as folder:
        root = Path(folder)
        (root / trace).write_text("".join(f"{line}\n" for line in lines))
        (root / "faults.csv").write_text(
            "\n".join(["start_s,end_s,kind,target,detail", *faults]) + "\n"
        )
        header = "time_s,observer,accused,rule,term,index,witness"
        (root / "proofs.csv").write_text("\n".join([header, *proofs]) + "\n")
        return judge(folder, 30)


class Judging(unittest.TestCase):
    def judged(self, lines, proofs=(), faults=LIAR):
        return judged(lines, proofs, faults)

    def test_two_votes_are_provable_once_both_reached_somebody_correct(self):
        lines = [vote(2, 1, 3, 7), vote(3, 2, 3, 7)]
        result = self.judged(lines, ["4.0,1,3,double-vote,7,0,2"])
        self.assertEqual((result["vote_provable"], result["vote_proven"]), (1, 1))
        self.assertEqual(self.judged(lines[:1])["vote_provable"], 0)
        self.assertEqual(self.judged([lines[0], vote(3, 2, 3, 8)])["vote_provable"], 0)

    def test_a_proof_that_comes_too_late_or_to_the_liar_alone_does_not_count(self):
        lines = [vote(2, 1, 3, 7), vote(3, 2, 3, 7)]
        for proof in ["8.1,1,3,double-vote,7,0,2", "4.0,3,3,double-vote,7,0,2"]:
            result = self.judged(lines, [proof])
            self.assertEqual((result["vote_provable"], result["vote_proven"]), (1, 0))
            self.assertIn("3:vote:7", result["missed"])

    def test_two_entries_at_one_index_of_a_term_are_provable(self):
        election = [vote(1, 3, 1, 7), happens(1, 3, "BecomeLeader", 7)]
        lines = election + [append(2, 1, 3, 7, 4, [[5, 7, "a"]]), append(2, 2, 3, 7, 4, [[5, 7, "b"]])]
        self.assertEqual(self.judged(lines)["entries_provable"], 1)
        self.assertEqual(self.judged(lines)["certificate_provable"], 0)
        self.assertEqual(self.judged(lines[2:])["certificate_provable"], 1, "nobody elected it")

    def test_an_acknowledgement_beyond_the_answered_message_is_provable(self):
        sent = append(2, 3, 1, 7, 4, [[5, 7, "a"]], "Send")
        self.assertEqual(self.judged([sent, ack(3, 1, 3, 7, 4, 5)])["acknowledgement_provable"], 0)
        self.assertEqual(self.judged([sent, ack(3, 1, 3, 7, 4, 6)])["acknowledgement_provable"], 1)
        self.assertEqual(self.judged([ack(3, 1, 3, 7, 4, 0)])["acknowledgement_provable"], 1)

    def test_an_acknowledgement_beyond_the_snapshot_is_provable(self):
        sent = receive(2, 3, 1, 7, "InstallSnapshot", "Send", lastIndex=40, round=1)
        for last, provable in ((40, 0), (41, 1)):
            answer = receive(3, 1, 3, 7, "InstallSnapshotReply", installed=True, lastIndex=last, round=1)
            self.assertEqual(self.judged([sent, answer])["acknowledgement_provable"], provable)

    def test_a_vote_that_only_a_certificate_shows_conflicts_with_another(self):
        lines = [vote(1, 4, 3, 7), happens(1.5, 4, "BecomeLeader", 7), vote(2, 2, 3, 7)]
        told = append(3, 1, 4, 7, 0, [])
        liars = [*LIAR, "1,,byzantine-lying,4,"]
        self.assertEqual(self.judged(lines, faults=liars)["vote_provable"], 0, "server 4 says nothing")
        self.assertEqual(self.judged([*lines, told], faults=liars)["vote_provable"], 1)
        late = [lines[1], lines[0], lines[2], told]
        self.assertEqual(self.judged(late, faults=liars)["vote_provable"], 0, "not in the certificate")

    def test_what_a_cut_or_the_end_of_the_run_kept_apart_is_counted_apart(self):
        lines = [vote(2, 1, 3, 7), vote(3, 2, 3, 7)]
        for cut in ("4,6,partition,2>1/1>2,", "2.5,2.7,flapping,1-4,", "1,,partition,2-5,"):
            result = self.judged(lines, faults=[*LIAR, cut])
            self.assertEqual((result["vote_provable"], result["kept_apart"]), (0, 1), cut)
            self.assertEqual(result["at_end"], 0)
        for harmless in ("4,6,partition,4-5,", "4,6,slow-link,1-2,", "4,6,degrade,1,", "9,,partition,1-2,"):
            result = self.judged(lines, faults=[*LIAR, harmless])
            self.assertEqual((result["vote_provable"], result["kept_apart"]), (1, 0), harmless)
        result = self.judged([vote(26, 1, 3, 7), vote(27, 2, 3, 7)])
        self.assertEqual((result["vote_provable"], result["kept_apart"], result["at_end"]), (0, 0, 1))

    def test_what_a_holder_forgot_in_a_crash_is_left_out(self):
        down = [happens(2.5, 1, "Crash"), happens(2.6, 1, "Restart")]
        lines = [vote(2, 1, 3, 7), *down, vote(3, 2, 3, 7)]
        self.assertEqual(self.judged(lines)["kept_apart"], 1)
        self.assertEqual(self.judged([*down, vote(3, 1, 3, 7), vote(4, 2, 3, 7)])["vote_provable"], 1)
        again = [*lines, vote(4, 1, 3, 7)]
        self.assertEqual(self.judged(again)["vote_provable"], 1, "it heard of the vote once more")

    def test_a_cut_does_not_matter_to_who_can_judge_alone(self):
        lines = [ack(3, 1, 3, 7, 4, 0)]
        result = self.judged(lines, faults=[*LIAR, "2,9,partition,1-2,"])
        self.assertEqual(result["acknowledgement_provable"], 1)
        result = self.judged([*lines, happens(3.1, 1, "Crash")])
        self.assertEqual((result["acknowledgement_provable"], result["kept_apart"]), (0, 1))

    def test_a_proof_against_a_correct_server_is_false(self):
        self.assertEqual(self.judged([], ["4.0,1,2,two-entries,7,5,3"])["false_proofs"], 1)
        self.assertEqual(self.judged([], ["4.0,1,3,two-entries,7,5,2"])["false_proofs"], 0)

    def test_so_is_one_from_before_the_accused_began_to_lie(self):
        self.assertEqual(self.judged([], ["0.9,1,3,two-entries,7,5,2"])["false_proofs"], 1)

    def test_a_proof_that_the_trace_does_not_show_is_counted(self):
        self.assertEqual(self.judged([], ["4.0,1,3,two-entries,7,5,2"])["beyond_truth"], 1)
        lines = [vote(2, 1, 3, 7), vote(3, 2, 3, 7)]
        self.assertEqual(self.judged(lines, ["4.0,1,3,double-vote,7,0,2"])["beyond_truth"], 0)

    def test_a_twin_is_not_judged_by_elections_that_the_trace_does_not_follow(self):
        lines = [append(2, 1, 3, 7, 4, [[5, 7, "a"]]), append(2, 2, 3, 7, 4, [[5, 7, "b"]])]
        result = self.judged(lines, faults=["1,,byzantine-twin,3,"])
        self.assertEqual((result["certificate_provable"], result["entries_provable"]), (0, 1))

    def test_correct_servers_offend_nobody(self):
        lines = [vote(2, 1, 4, 7), vote(3, 2, 4, 7)]
        self.assertEqual(self.judged(lines)["vote_provable"], 0, "server 4 is no liar by the plan")


def hears(time, who, kind, **fields):
    """A validator receives something."""
    event = {"t": time, "nid": str(who), "name": "Receive", "from": "3", "type": kind, **fields}
    return json.dumps(event)


def prevote(time, who, value, height=5, validator="3"):
    return hears(time, who, "votes", votes=[["prevote", validator, height, 0, value]])


def proposal(time, who, value, valid=-1):
    return hears(
        time, who, "proposal", proposer="3", height=5, round=0, validRound=valid, value=value
    )


class JudgingValidators(unittest.TestCase):
    def judged(self, lines, proofs=()):
        return judged(lines, proofs, LIAR, "tendermint-trace.ndjson")

    def test_two_votes_for_one_round_are_provable_once_both_reached_somebody_correct(self):
        lines = [prevote(2, 1, "a"), prevote(3, 2, "b")]
        result = self.judged(lines, ["4.0,1,3,double-vote,5,0,2"])
        self.assertEqual((result["vote_provable"], result["vote_proven"]), (1, 1))
        result = self.judged(lines, ["4.0,1,3,double-vote,6,0,2"])
        self.assertEqual((result["vote_provable"], result["vote_proven"]), (1, 0))
        self.assertIn("3:vote:(5,0)@3", result["missed"])
        for other in (prevote(3, 2, "a"), prevote(3, 2, "b", height=6), prevote(3, 3, "b")):
            self.assertEqual(self.judged([lines[0], other])["vote_provable"], 0)

    def test_so_are_a_vote_and_a_commit_that_has_another(self):
        vote = hears(2, 1, "votes", votes=[["precommit", "3", 5, 0, ""]])
        for validators, provable in ((["2", "3"], 1), (["1", "2"], 0)):
            commit = hears(3, 2, "commit", height=5, round=0, validators=validators, value="a")
            self.assertEqual(self.judged([vote, commit])["vote_provable"], provable)

    def test_two_proposals_differ_in_value_or_valid_round(self):
        for other, provable in ((proposal(3, 2, "b"), 1), (proposal(3, 2, "a", 0), 1), (proposal(3, 2, "a"), 0)):
            self.assertEqual(self.judged([proposal(2, 1, "a"), other])["proposal_provable"], provable)

    def test_honest_validators_offend_nobody_and_a_proof_against_them_is_false(self):
        lines = [prevote(2, 1, "a", validator="4"), prevote(3, 2, "b", validator="4")]
        result = self.judged(lines, ["4.0,1,4,double-vote,5,0,2"])
        self.assertEqual((result["vote_provable"], result["false_proofs"]), (0, 1))


def runs(*rows):
    """Runs by what was provable and proven of acknowledgements, and by false proofs."""
    columns = ["acknowledgement_provable", "acknowledgement_proven", "false_proofs"]
    table = pd.DataFrame(rows, columns=columns)
    return table.reindex(columns=columns + [f"{kind}_{what}" for kind in OFFENCES[:3] for what in ("provable", "proven")],
                         fill_value=0)


class Counting(unittest.TestCase):
    def test_the_total_is_over_all_offences(self):
        row = {f"{kind}_{what}": 2 for kind in OFFENCES for what in ("provable", "proven")}
        self.assertEqual(summarise(pd.DataFrame([row, row]))[-1][:4], ("all", 4 * len(OFFENCES), 4 * len(OFFENCES), 1.0))

    def test_low_recall_and_false_proofs_are_complained_of(self):
        self.assertIsNone(complaint(runs((100, 99, 0))))
        self.assertIn("0.9800", complaint(runs((100, 98, 0))))
        self.assertIn("1 proofs", complaint(runs((100, 100, 0), (100, 100, 1))))
        self.assertIn("nothing", complaint(runs((0, 0, 0))))

    def test_a_scenario_depends_on_its_number_alone(self):
        self.assertEqual(describe(5), describe(5))
        self.assertNotEqual(describe(5)["options"], describe(8)["options"])
        self.assertEqual(describe_tendermint(5), describe_tendermint(5))


if __name__ == "__main__":
    unittest.main()
