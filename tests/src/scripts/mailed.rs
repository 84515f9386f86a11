//! A script that has been through a mail is played or refused, and never replaced by its link.

use super::{holds, only_remark};
use faultline_scenario::{Scenario, ScenarioFile, link, script};
use faultline_script::RemarkKind::{Error, Warning};
use faultline_teaching::course::{CourseFile, Item};

fn of_file(text: &str) -> Result<Scenario, String> {
    let file = ScenarioFile::from_bytes(text.as_bytes());
    file.and_then(|file| file.scenario()).map_err(|error| error.to_string())
}

/// Addresses of a protocol's playground: with a whole record, and with its name.
fn addresses(protocol: &str) -> [String; 2] {
    let start = holds(&format!("from {protocol}/sandbox\nseed 3"));
    let named = format!("p={protocol}&scene=none&seed=3");
    [link::encode_json(&start.to_json()) + "&p=" + protocol, named]
        .map(|fragment| format!("https://example.org/lab/#{fragment}"))
}

fn wrapped(line: &str, width: usize) -> String {
    let pieces = line.as_bytes().chunks(width).map(String::from_utf8_lossy);
    Vec::from_iter(pieces).join("\r\n")
}

#[test]
fn the_copy_of_a_link_that_a_mail_program_adds_is_ignored() {
    for address in ["raft", "paxos"].into_iter().flat_map(addresses) {
        let script = |start: &str| format!("{}\nat 400ms crash n1", start.replace('@', &address));
        let wanted = holds(&script("from @")).inputs;
        for start in ["from @ <@>", "from @<@>", "From: @ [@]", "from [@](@)", "from @\n<@>"] {
            assert_eq!(of_file(&script(start)).map(|it| it.inputs), Ok(wanted.clone()), "{start}");
        }
    }
    let [raft, paxos] = ["raft", "paxos"].map(|it| addresses(it)[0].clone());
    assert!(only_remark(&format!("from {raft} <{paxos}>"), Error, 1).contains("several links"));
}

#[test]
fn lines_beside_a_link_are_played_or_refused_at_every_entry() {
    let starts = [
        "from my run <@>",
        "form @",
        "start from @",
        "@",
        "Hi Ann,\n\nfrom @",
        "from the run of Monday:\n@",
        "1. from @",
    ];
    for (protocol, lines) in [
        ("raft", "at 400ms crash n1\n> n1 is down.\nexpect n1 is up"),
        ("raft", "Expect n1 is down."),
        ("raft", "At 1,5s restart n1."),
        ("raft", "set pre_vote"),
        ("raft", "expcet n1 is down"),
        ("raft", "Partition n1 n2 | n3 n4 n5"),
        ("paxos", "propose red at n1"),
        ("swim", "n1 pings n2"),
        ("gossip", "title A rumour"),
        ("chain", "wait 2s"),
    ] {
        let [address, _] = addresses(protocol);
        for start in starts {
            let text = format!("{}\n{lines}\n", start.replace('@', &address));
            assert!(of_file(&text).is_err_and(|it| it.starts_with("line 1: ")), "{text}");
            assert!(link::decode(&text).is_err_and(|it| it.to_string().contains("line 1: ")));
            assert!(Item::from_link(&text).is_err(), "{text}");
            for key in ["script", "scenario", "link"] {
                let course = format!("title = 'Week 5'\n[[items]]\n{key} = '''\n{text}'''\n");
                let course = CourseFile::from_bytes(course.as_bytes()).and_then(|it| it.course());
                assert!(course.is_err_and(|it| it.to_string().contains("line 1: ")), "{text}");
            }
        }
    }
}

#[test]
fn a_script_is_found_wherever_its_link_is() {
    let [address, _] = addresses("raft");
    let fragment = &address[address.find('#').expect("it has one")..];
    assert!(of_file(&format!("{fragment}\nexpect n1 is up")).is_err());
    for (text, words) in [
        ("form @\n> The start.", "begins with “from” and that link"),
        ("@\n> The start.", "begins with “from” and that link"),
        ("@ expect n1 is up", "begins with “from” and that link"),
        ("from @ at 400ms crash n1 expect n1 is up", "only a link can follow"),
        ("from @; expect n1 is up", "only a link can follow"),
        ("expect n1 is up\nfrom @", "seems to begin in line 2"),
        ("Dear Bo,\nmine is\n\nraft A B C\nA times out\n\nand yours is @", "begin in line 4"),
    ] {
        let error = of_file(&text.replace('@', &address)).expect_err(text);
        assert!(error.starts_with("line 1: ") && error.contains(words), "{text}: {error}");
    }
}

#[test]
fn a_mail_about_a_link_still_opens_it() {
    for address in addresses("raft") {
        let wanted = link::decode(&address);
        for mail in [
            "@ <@>",
            "form @",
            "from my run <@>",
            "Partition example\n@\nRound 3 of the homework\n\nSent from my phone",
            "Open @\nCrash n1 and watch what happens.\nWait until the end, please.",
            "@\nn1 never becomes leader\nwait for my next mail\n-- \nAnn",
            "@\nAt 300 ms n1 crashes and the others elect a new leader.",
            "On Monday, Ann wrote:\n> see @\n> Is it a bug?\n\nNo.",
            "@\nThe old leader keeps accepting writes although the network is split\nat 300 ms",
            "1. n1 times out\n2. crash n1\n@",
        ] {
            let text = mail.replace('@', &address);
            assert_eq!(of_file(&text).ok(), wanted.clone().ok(), "{mail}");
            assert_eq!(link::decode(&text), wanted, "{mail}");
        }
    }
}

#[test]
fn the_error_of_a_quoted_script_names_the_marks() {
    let [address, _] = addresses("paxos");
    let record = address.split_once('#').expect("it has a fragment").1;
    for start in
        [&["from ", record].concat(), &["from ", &address].concat(), "from swim/sandbox", "raft 3"]
    {
        let text = format!("{start}\ntitle Mine\nat 216ms\n> It begins.\nat 1000ms crash n1");
        for (above, mark) in
            [("", "> "), ("", ">"), ("", "> > "), ("On Monday, Ann wrote:\n", "> ")]
        {
            let quoted = String::from_iter(text.lines().map(|line| format!("{mark}{line}\n")));
            let quoted = [above, &quoted].concat();
            let error = of_file(&quoted).expect_err(&quoted);
            assert!(error.starts_with("line 1: ") && error.contains("a quotation"), "{error}");
            assert!(ScenarioFile::is_meant(quoted.as_bytes()), "{quoted}");
        }
    }
}

#[test]
fn a_wrapped_link_is_joined_wherever_it_was_cut() {
    let lines = "\nset loss = 1%\nat 20ms crash n1\n> It is down.";
    for address in addresses("paxos") {
        let wanted = holds(&format!("from {address}{lines}"));
        let first = format!("from {address}");
        let doubled = format!("{first} <{address}>");
        let widths = (60..80).flat_map(|width| [wrapped(&first, width), wrapped(&doubled, width)]);
        let cuts = (first.len() - 28..first.len()).map(|at| wrapped(&first, at));
        for start in widths.chain(cuts).chain([format!("from\n{address}")]) {
            let text = start + lines;
            let found = of_file(&text).expect(&text);
            assert_eq!((found.seed, &found.inputs), (wanted.seed, &wanted.inputs), "{text}");
            assert_eq!(script::protocol(&text), Some("paxos"), "{text}");
        }
    }
}

#[test]
fn a_word_below_a_whole_link_stays_a_line_of_its_own() {
    for address in addresses("raft") {
        let start = wrapped(&format!("from {address}"), 40);
        let count = start.lines().count();
        assert_eq!(holds(&format!("{start}\nseed=9")).seed, 9);
        assert_eq!(holds(&format!("{start}\ntitle:Mine")).title, "Mine");
        assert!(only_remark(&format!("{start}\nHAEL"), Error, count + 1).contains("HAEL"));
        let mut varied = holds(&format!("{start}\nat 9ms crash n1"));
        varied.seed = 12;
        assert_eq!(script::replayed(&varied).map(|it| it.seed), Ok(12));
    }
}

#[test]
fn a_wrapped_caption_stays_two_steps_with_a_warning() {
    for (first, second) in [
        ("The leader crashes while", "the write is on its way."),
        ("The coordinator has not heard from", "Bob, so it aborts."),
        ("领导者崩溃了，", "写入还在路上。"),
    ] {
        let text = format!("raft A B C\n> {first}\n> {second}");
        assert!(only_remark(&text, Warning, 3).contains("continue line 2"), "{text}");
        assert_eq!(script::play(&text).into_scenario().map(|it| it.steps.len()), Ok(2));
    }
    for captions in
        ["> It is “down.”\n> n2 leads.", "> One\n> Two", "> First\n\n> second", "> A\n>\n> b"]
    {
        holds(&["raft A B C\n", captions].concat());
    }
}

#[test]
fn the_rest_of_a_wrapped_text_gets_no_other_line_suggested() {
    for lines in [
        "> The leader crashes while\nthe write is on its way.",
        "# This is the run of the second exercise, which we have discussed on\nMonday",
        "title Why a majority of the servers is not always enough to commit an\nentry",
    ] {
        let said = only_remark(&["paxos A B C\n", lines].concat(), Error, 3);
        assert!(said.ends_with("if this is the rest of line 2, join the two lines"), "{said}");
    }
}
