//! Pasted text is read as it was meant, or refused with the cause.

use super::read;
use crate::support::damaged_input;
use crate::support::iterations::iterations;
use faultline_ask::{Inquiry, Question, Situation};
use faultline_kernel::{KeyedRng, RngPurpose};

/// What we write, and other spellings of the same. Links have the former, so it must stay readable.
type Spellings = &'static [(&'static str, &'static [&'static str])];

const LOGS: Spellings = &[
    (
        "S1: 1 1 2\nS2: 1\nS3:",
        &[
            "\u{feff}S1:\u{a0}1 1\u{200b} 2\r\nS2: 1\r\nS3: –\r\n",
            "S₁：１，１，２\rS₂：１\rS₃：",
            "S1 112\nS2 1\nS3 (empty)",
            "S1 = [1, 1, 2]\nS2 = [1]\nS3 = []",
            "S1: 1 1 2 S2: 1 S3:",
            "Initial state:\nS1\n1\n1\n2\nS2\n1\nS3",
            "Servidor,term,1.0,2.0,3.0\nS1,,1,1,2\nS2,,1\nS3",
            "Consider the following three logs:\n\n- **S1**: T1 T1 T2\n- **S2**: T1\n- **S3**:",
            "```text\n    1 2 3\nS1: 1 1 2 # the leader\nS2: 1\nS3:\n```\nFigure 3: Three logs",
            "log index 1 2 3\nS1 (leader) 1 x←3 1 y←1 2 x<-2\nS2 1 x←3\nS3",
            "| Server | 1 | 2 | 3 |\n|:--|--|--|--|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | | |\n| S3 | |",
            "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t\t\nS3\t\t\t\n\t\t\t",
            "Índice de la entrada: 1 2 3\nS1: 1 1 2\nS2: 1\nS3: vacío",
            "日志索引：1 2 3\nS1：1 1 2\nS2：1\nS3：空",
            "Индекс 1 2 3\nS1 1 1 2\nS2 1\nS3",
            "S1: (x=3, 1) (y=1, 1) (x=2, 2)\nS2: (x=3, 1)\nS3:",
            "   1 2 3 <- entry\nS1: [1,x=3] [1,y=1] [2,x=2] ← leader\nS2: [1,x=3]\nS3:",
            "S1: <1,1,add> <1,2,cmp> <2,3,mov>\nS2: <1,1,add>\nS3:",
            "Entries are (index, term).\nS1: (1,1) (2,1) (3,2)\nS2: (1,1)\nS3:",
            "S1: [{term: 1, cmd: a}, {term: 1, cmd: b}, {term: 2, cmd: c}]\nS2: [1]\nS3: []",
            "sep=;\nserver;1;2;3\nS1;1.0;1.0;2.0\nS2;1;;\nS3;;;",
            "\"server\",\"log\"\n\"S1\",\"1,1,2\"\n\"S2\",\"1\"\n\"S3\",\"\"",
        ],
    ),
    (
        "n1: 1 2 3\nn2: 1 2",
        &["123, 12", "123\n12", "1 2 3\n1 2", "1 2 3, 1 2", "1,2,3 / 1,2", "[[1,2,3],[1,2]]"],
    ),
    ("n1: 1 1 2", &["1 1 2", "1, 1, 2", "112"]),
    ("Server 1: 2 3\nServer 2: 2", &["Server 1 2 3\nServer 2 2", "Server 1\t2\t3\nServer 2\t2"]),
    ("Server S1: 2 3\nServer S2: 2", &["Server S1: 2 3 Server S2: 2"]),
    ("Servidor 1: 1 2\nSão Paulo: 1\n节点3: 1", &["Servidor #1: 1 2\nSão Paulo: 1\n节点3：1"]),
    ("S1: 1 1 2\nS2: 1 1", &["S1: (1, 1, 2)\nS2: (1, 1)"]),
    (
        "S1: last term 1 last index 5\nS2: 2",
        &[
            "S1: lastLogTerm=1, lastLogIndex=5\nS2: lastLogTerm=2, lastLogIndex=1",
            "(last index, last term)\nS1: (5,1)\nS2: (1,2)",
            "servidor | último índice | último término\nS1 | 5 | 1\nS2 | 1 | 2",
        ],
    ),
    ("Kopf: log 1 2\nS1: log 1\nS2: log 1", &["Kopf: log 1 2\nS1: 1\nS2: 1"]),
    ("server c1: 1", &["\"server\"c1: 1"]),
    ("leader: 1 4 term 8\na: 1", &["1 2 log index\nleader for term 8 1 4\n(a) 1"]),
    ("1: 1 2\n2: 1", &["1. 1 2\n2. 1", "(1) 12\n(2) 1", "server,1,2\n1,1,2\n2,1,"]),
    ("S1: 1 1 3\nS2: 1 1 3 4", &["    3 4\nS1: 3\nS2: 3 4"]),
    ("S1: 9 12\nS2: [12]", &["S1: 9 12\nS2: 12"]),
    ("S1: [10]\nS2: [11]", &["S1: 10\nS2: 11"]),
    ("N2: 1\nC1: 1", &["n2: 1\nc1: 1"]),
    (
        "S1: 1 2 term 3 vote n2\nS2: 1",
        &[
            "S1: currentTerm=3, votedFor=S2, log=[1,2]\nS2: votedFor=null, log=[1]",
            "S1 (term 3, voted for s2): 1 2\nS2: 1",
            "server | log | current term | voted for\nS1 | 1 2 | 3 | 2\nS2 | 1 | |",
            "S1：当前任期3，投票给S2，日志 1 2\nS2：1",
            "server term vote log\nS1 3 S2 1 2\nS2 ? - 1",
        ],
    ),
];

const BALLOTS: Spellings = &[
    ("A2: accepted nothing\n: accepted 1 x\nP1: accepted nothing\nP1: wants x", &[]),
    (
        "S1: promised 5.1 accepted 3.2 X\nS2: promised 3.2 accepted nothing\n\
         P1: wants nothing\nP2: wants nothing",
        &[
            "S1: promised ballot 5.1, accepted “X” in ballot 3.2.\nS2 has promised 3.2",
            "S1: n_p=5.1 n_a=3.2 v_a=X\nS2: n_p=3.2 n_a=0 v_a=nil",
            "S1: P3.2 A3.2X reboot p5.1 a4.2Y\nS2: p3.2 p1.1",
            "S1: p3.2 a3.2X p5.1 a5.1v??\nS2: p3.2",
            "S1: promised n=5.1, accepted (n=3.2, v=X)\nS2: promisedId=3.2, acceptedId=null",
            "Aceptador | Promesa | Propuesta | Valor\nS1 | 5.1 | 3.2 | X\nS2 | 3.2 | - | -",
            "节点 | 承诺的编号 | 已接受的编号 | 已接受的值\nS1 | 5.1 | 3.2 | X\nS2 | 3.2 | 无 | 无",
            "S1 5.1 ⟨3.2, X⟩\nS2 3.2 ⊥",
            "\tminProposal\tacceptedProposal\tacceptedValue\nS1\t5.1\t3.2\tX\nS2\t3.2\t\t",
            "| acceptor | promised | accepted |\n|-|\n| S1 | 5.1 | (3.2, X) | \n| S2 | 3.2 | — |",
            "promised accepted value\nS1 5.1 3.2 X\nS2 3.2 - -",
        ],
    ),
    (
        "A1: accepted 2 7\nP1: tried 2 wants 8 and a%20b\nquorums 1 1",
        &["A1: accepted value 7, ballot 2\nquorums 1 1\nP1: wants value 8, a%20b, tried 2"],
    ),
];

#[test]
fn all_spellings_give_the_same_situation() {
    for (protocol, cases) in [("raft", LOGS), ("paxos", BALLOTS)] {
        for (written, others) in cases {
            for text in others.iter().chain([written]) {
                assert_eq!(read(protocol, text).to_text(), *written, "{text}");
            }
        }
    }
}

#[test]
fn acceptors_are_told_from_servers_without_any_keys() {
    assert_eq!(Situation::protocols_of_text("A1: 5 3 X", Question::Possible)[0], "paxos");
    assert_eq!(Situation::protocols_of_text("S1: 1 1 x", Question::Possible)[0], "raft");
    for ballots in
        ["S1: 2.1 2.1 red\nS2: 2.1 2.1 red\nS3: 1.2 1.2 blue", "S1: 3 3 red\nS2: 2 2 blue"]
    {
        assert_eq!(Situation::protocols_of_text(ballots, Question::Possible), ["paxos"]);
    }
    let both = Situation::protocols_of_text("A1: 1 6\nA2: 1 6\nA3: 2 8", Question::Possible);
    assert_eq!(both, ["raft", "paxos"]);
}

#[test]
fn last_entries_decide_only_an_election() {
    let situation = read("raft", "(term, index)\nS1: (2,4)\nS2: (3,4)\nS3: (4,4)");
    assert_eq!(situation.objection(), None, "the entries before them are not known");
    for question in [Question::SafeEntries, Question::Possible] {
        assert!(Inquiry::new(&situation, question, None).is_err());
    }
}

/// These are the texts of links from the first release that had any.
#[test]
fn a_stored_link_keeps_names_and_values_that_a_pasted_text_could_not_have() {
    for (protocol, text) in [
        ("raft", "Índice: 1 2 3 4\nS1: 1 1 2 2\nS2: 1 1 2 term 3 vote n1"),
        ("raft", "down: [12]\nS1%20crashed: 1\nServer down:\nnada: 1\n任期3: 2"),
        ("paxos", "A1: promised 2 accepted 1 down\nvalor: accepted 2 nada\nP1: wants up and de"),
    ] {
        let situation = Situation::from_link_text(protocol, text).expect(text);
        let typed = text.replace("%20", " ").replace("vote n1", "vote Índice");
        assert_eq!(situation.reading().lines.join("\n"), typed);
        assert_eq!(read(protocol, &situation.to_text()), situation);
    }
}

#[test]
fn a_text_without_requests_does_not_rule_out_new_values() {
    let situation = read("paxos", "A1: 1 1 X; A2: 1; A3: 0");
    let answer = Inquiry::new(&situation, Question::Values, None).expect("it is Paxos").finish();
    assert!(answer.headline.contains("any new value"), "{}", answer.headline);
}

#[test]
fn what_cannot_be_read_is_refused_with_its_cause() {
    for (protocol, text, cause) in [
        ("raft", " \n", "No nodes"),
        ("raft", "hello", "No nodes"),
        ("raft", "S1: 1\n\nS2: 1 x", "Line 3: “x” is not a term"),
        ("raft", "S1: 1\nS2: 1 crashed before the election", "“before” is not a term"),
        ("raft", "S1: 1 1\nS2: 112", "“112” is not a term"),
        ("raft", "S1: 1.1 2.1", "“1.1” is not a term"),
        ("raft", "S1: (1,1) (2,1)", "two numbers each"),
        ("raft", "S1: 1:1 2:1", "two numbers each"),
        ("raft", "S1: (1,5)\nS2: (2,3)\nS3: (2,2)", "two entries, or the last term and the last"),
        ("raft", "S1: 1:5\nS2: 2:3", "two numbers each"),
        ("raft", "S1: (1 5)\nS2: (2 3)", "two entries, or the last term and the last"),
        ("raft", "server | term | index\nS1 | 3 | 2\nS2 | 2 | 1", "“last index”"),
        ("raft", "S1: 1(2) 2(3)\nS2: 1(2)", "two numbers each"),
        ("raft", "Aufgabe 3:\nS1: 1 1 2\nS2: 1", "a server, or a heading"),
        ("raft", "S1: last term 2", "“last index”"),
        ("raft", "S1: (a,1) (b,1)\nS2: (a,1) (c,1)", "different commands at index 2"),
        ("raft", "Mynegai: 1 2 3\nS1: 1 1 2\nS2: 1", "a server, or a heading"),
        ("raft", "term: 4\nS1: 1 1 2\nS2: 1", "a server, or a heading"),
        ("raft", "S1: term 1 1 2\nS2: term 1 1", "could mean"),
        ("paxos", "A1: 5 X\nA2: 5 X\nP1: 6 Y", "an acceptor, or something else"),
        ("raft", "Before:\n1 1\n1 2", "has no name"),
        ("raft", "S1: 1\nS1: 2", "two lines for “S1”"),
        ("raft", ",1,2\nS1,,2", "gaps"),
        ("raft", "index 0 1\nS1: 1 1", "start at 0"),
        ("raft", "index 1 2 3\nterm 1 1 2", "could mean"),
        ("raft", "S1: 1 vote S7", "no server “S7”"),
        ("raft", &"1\n".repeat(10), "1 to 9 servers"),
        ("raft", &"1".repeat(25), "up to 24 entries"),
        ("raft", &"1".repeat(20_000), "longer than"),
        ("paxos", "A1: accepted blue", "both the ballot and the value"),
        ("paxos", "A1: promised 5.0", "not a ballot"),
        ("paxos", "A1: accepted 1 supercalifragilistic", "too long for a value"),
        ("paxos", "P1: wants red", "1 to 9 acceptors"),
        ("rumour", "1", "not for rumour"),
    ] {
        let error = Situation::from_text(protocol, text).expect_err(text).to_string();
        assert!(error.contains(cause), "{text}: {error}");
    }
}

#[test]
fn damaged_text_is_refused_or_can_be_written_and_read_again() {
    let mut rng = KeyedRng::new(1, RngPurpose::Chaos, &[]);
    for (protocol, cases) in [("raft", LOGS), ("paxos", BALLOTS)] {
        let texts: Vec<&str> = cases.iter().flat_map(|case| case.1).copied().collect();
        let mut accepted = 0;
        for _ in 0..iterations("FAULTLINE_MUTATIONS", 5_000) {
            let [one, other] =
                [(); 2].map(|()| texts[damaged_input::random_index(&mut rng, texts.len())]);
            let text = damaged_input::text(one, other, &mut rng);
            if let Ok(situation) = Situation::from_text(protocol, &text) {
                assert_eq!(read(protocol, &situation.to_text()), situation, "{text}");
                let linked = Situation::from_link_text(protocol, &situation.to_text());
                assert_eq!(linked, Ok(situation), "{text}");
                accepted += 1;
            }
        }
        assert!(accepted > 20, "{protocol}: {accepted}");
    }
}
