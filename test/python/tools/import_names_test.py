"""Names of places, as files and spreadsheets write them."""

import unittest

from importing import Importing, run
from neural_consensus.importers.cells import as_text, without_mark


class Names(Importing):
    program = "import-network"

    def test_names_that_a_spreadsheet_would_run_get_an_apostrophe(self):
        for name, cell in [("=1+1", "'=1+1"), ("@hill", "'@hill"), ("-east", "'-east"), ("+1 a", "'+1 a"),
                           ("\tlake", "'\tlake"), ("\rlake", "'\rlake"), ("-5", "-5"), ("+3.5e2", "+3.5e2"),
                           ("hill", "hill"), ("'s lake", "'s lake"), ("", "")]:
            with self.subTest(name):
                self.assertEqual(as_text(name), cell)
                self.assertEqual(without_mark(cell), name)

    def test_outputs_have_the_apostrophe_and_read_back_as_the_same(self):
        matrix = "ms,rtt,'=hill,lake\n'=hill,0.5,31\nlake,32,\n"
        self.check(matrix, "", matrix.splitlines())
        self.check(matrix.replace("'", ""), "", matrix.splitlines())
        links = "from,to,delay,rate,loss\n'@hill,lake,5ms,10Mbps,\n"
        self.check(links, "", links.splitlines())
        self.check('graph [ node [ id 0 label "@hill" ] node [ id 1 label "lake" ]\n'
                   'edge [ source 0 target 1 delay "5ms" bandwidth "10Mbps" ] ]', "", links.splitlines())

    def test_spellings_of_one_place_are_one_and_the_first_stays(self):
        places = "Orléans", "ORLÉANS", "orle\u0301ans"
        matrix = ["ms,rtt,Orléans,hill,lake", "Orléans,,9,8", "hill,,,7", "lake,,,"]
        self.check("from,to,rtt_ms\n{},hill,9\n{},lake,8\nHill,LAKE,7\n".format(*places), "", matrix)
        self.check("RTT (ms),{},hill,lake\n{},,9,8\nHILL,,,7\nlake,,,\n".format(*places), "", matrix)
        timed = "from,to,rtt_ms,time\n{},hill,9,0\nhill,{},8,0\nhill,{},7,1\n"
        self.check(timed.format(*places), "",
                   ["time,from,to,rtt,loss", "0,Orléans,hill,9ms,", "0,hill,Orléans,8ms,",
                    "1,hill,Orléans,7ms,"])
        self.check("{} hill 9\n{} lake 8\n".format(*places), "--unit=ms",
                   ["from,to,delay,rate,loss", "Orléans,hill,9ms,,", "Orléans,lake,8ms,,"])
        recording = run("import-recording", "host,sent_s,arrived_s\n{},1,2\n{},2,3\n{},3,4\n".format(*places),
                        "--target=host", "--observer=1")
        self.assertEqual(recording.lines[1:], ["1,2,0,1,2", "1,2,1,2,3", "1,2,2,3,4"])

    def test_nodes_of_a_graph_that_differ_in_case_only_are_told_apart(self):
        self.check('graph [ node [ id 0 label "hill" ] node [ id 1 label "HILL" ]\n'
                   'edge [ source 0 target 1 delay "5ms" ] ]', "",
                   ["from,to,delay,rate,loss", "hill,HILL-2,5ms,,"], ["1 of 2 places got another name"])


if __name__ == "__main__":
    unittest.main()
