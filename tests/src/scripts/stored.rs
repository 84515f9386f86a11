//! Scripts in files, links and courses, as people really save and send them.

use super::holds;
use faultline_scenario::{Scenario, ScenarioFile, link, script};
use faultline_session::{Command, Session, saved};
use faultline_teaching::course::CourseFile;

const CLEAN: &str = "paxos proposers P1 P2, acceptors A B C
propose foo at P1 in ballot 3.1
  Accept only to A C
  Accepted is lost
partition P1 | P2 A B C
> foo is chosen; nobody knows.
expect foo is chosen
";

fn of_file(bytes: &[u8]) -> Scenario {
    ScenarioFile::from_bytes(bytes).and_then(|file| file.scenario()).expect("it is a script")
}

#[track_caller]
fn assert_same_story(found: &Scenario, how: &str) {
    let wanted = holds(CLEAN);
    assert_eq!((&found.inputs, &found.steps), (&wanted.inputs, &wanted.steps), "{how}");
    assert_eq!((&found.config, found.pointer(0)), (&wanted.config, wanted.pointer(0)), "{how}");
}

#[test]
fn a_file_saved_by_windows_or_pasted_from_a_word_processor_is_the_clean_one() {
    let windows = CLEAN.replace('\n', "\r\n");
    let utf16 = [0xff, 0xfe].into_iter().chain(windows.encode_utf16().flat_map(u16::to_le_bytes));
    assert_same_story(&of_file(&utf16.collect::<Vec<u8>>()), "UTF-16");
    for text in [
        ["\u{feff}", &windows].concat(),
        CLEAN.replace('\n', "\r"),
        CLEAN.replace('\n', "\u{b}"),
        CLEAN.replace('\n', "  \n\n").replace(' ', "\u{a0}"),
        CLEAN.replace("  ", "\t"),
        CLEAN.replace("\n  ", "\n"),
        ["\n      ", &CLEAN.replace('\n', "\n      ")].concat(),
        ["```faultline\n", CLEAN, "```\n"].concat(),
        "# From the slides\nPaxos, proposers: P1 and P2; acceptors: A, B and C.\n\
         Propose “foo” at P1, in ballot 3.1.\n\tAccept only to A and C.\n\tAccepted is lost.\n\
         Partition P1｜P2, A, B, C。\n＞foo is chosen; nobody\u{200b} knows.\nExpect ‘foo’ is chosen."
            .to_owned(),
    ] {
        assert_same_story(&of_file(text.as_bytes()), &text);
    }
}

#[test]
fn names_and_captions_may_be_in_any_script() {
    let scenario = holds("raft 甲 乙 丙\n乙 times out\n> 乙当选为领导者。\nexpect 乙 is leader");
    assert_eq!(scenario.pointer(0).expect("it names a node").on, ["n2"]);
}

#[test]
fn a_link_carries_the_text_and_its_moment_but_not_the_inputs() {
    let mut session = Session::open(holds(CLEAN)).expect("it was accepted");
    session.apply(Command::RunTo(holds(CLEAN).steps[0].at_us)).expect("it can be played");
    while session.work(100_000) {}
    for fragment in
        [script::link(CLEAN), link::encode(&holds(CLEAN)), saved::fragment(session.timeline())]
    {
        assert!(fragment.len() < 400 && fragment.ends_with("&p=paxos"), "{fragment}");
        assert_eq!(script::in_link(&fragment).as_deref(), Some(CLEAN));
        assert_same_story(&link::decode(&fragment).expect("it is sound"), &fragment);
    }
    let opened = link::decode(&saved::fragment(session.timeline())).expect("it is sound");
    let mut again = Session::open(opened).expect("it was accepted");
    while again.work(100_000) {}
    assert_eq!(
        (again.timeline().moment(), again.timeline().notice()),
        (session.timeline().moment(), None)
    );
}

#[test]
fn a_link_can_be_written_by_hand() {
    let written = CLEAN.trim_end().replace(';', "%3B").replace('\n', ";").replace(' ', "+");
    for text in [
        format!("script={written}"),
        format!("https://example.org/?figure=1#script={}", written.replace('+', "%20")),
        format!("Try https://example.org/#script={written} and tell me."),
        format!("#script={}&amp;utm_source=mail", written.replace('>', "&gt;")),
        format!("#script=title+Mine;{written}:~:text=foo"),
        format!("See [the run](https://example.org/#script={written}).\nBye"),
    ] {
        assert_same_story(&link::decode(&text).expect(&text), &text);
        assert_same_story(&of_file(text.as_bytes()), &text);
    }
    let wrong = link::decode("#script=raft+3;crash+n9").expect_err("there are three nodes");
    assert!(wrong.to_string().contains("line 2: there is no node “n9”"), "{wrong}");
}

#[test]
fn a_scenario_that_was_changed_is_not_replaced_by_its_script() {
    let changed = Scenario { seed: 9, ..holds(CLEAN) };
    assert_eq!(link::decode(&link::encode(&changed)), Ok(changed));
}

#[test]
fn a_course_takes_a_script_and_a_link_to_one() {
    let text = format!(
        "title = 'Week 5'\n[[items]]\nscript = '''\n{CLEAN}'''\n[[items]]\nlink = '{}'\n",
        script::link("raft 3\ntitle Three servers\n> They start.")
    );
    let course = CourseFile::from_bytes(text.as_bytes()).and_then(|file| file.course());
    let link = course.expect("it is sound").link(None);
    let course = CourseFile::from_link(&link).and_then(|file| file.course()).expect("it is sound");
    assert_same_story(
        &course.items()[0].scenario().expect("it is sound").expect("a run"),
        "course",
    );
    assert_eq!(course.items()[1].title(), "Three servers");
}
