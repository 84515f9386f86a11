//! `from`: a script that starts from a playground, or from the run in a link.

use super::times::{events, execute};
use super::{holds, only_remark};
use crate::parallel::for_each_on_all_cores;
use crate::support::random_commands::open;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::catalogue::protocol_catalogue::start_scene;
use faultline_scenario::{
    Input, Scenario, ScenarioFile, library, library_scenario, link, protocols, script,
};
use faultline_script::RemarkKind;
use faultline_session::{Command, saved};
use faultline_teaching::course::CourseFile;

const SECOND: Time = Time(1_000_000);

fn scenario(protocol: &str, id: &str) -> Scenario {
    library_scenario(protocol, id).expect("it is in the library")
}

fn from(scenario: &Scenario) -> String {
    format!("from {}\n", link::encode_json(&scenario.to_json()))
}

#[test]
fn every_playground_is_a_start_and_five_minutes_of_it_fit() {
    for_each_on_all_cores(&Vec::from_iter(protocols().map(|(about, _)| about.id)), |id| {
        assert_eq!(holds(&format!("from {id}/sandbox")).protocol, *id);
        let start = scenario(id, start_scene(id));
        let mut text = format!("from {id}/{}\n", start_scene(id));
        assert_eq!(events(&holds(&text), SECOND), events(&start, SECOND), "{id}");
        let mut session = open(&start);
        for _ in 0..100 {
            session.apply(Command::Play).expect("it can play");
            (0..60).for_each(|_| _ = session.tick(50.0));
            execute(&mut session, Command::Intervene(Input::request(NodeId(0), None)));
            text = format!("{text}at {}us request at n1\n", session.timeline().moment().time.0);
        }
        assert_eq!(script::play(&text).error(), None, "{id}");
    });
}

#[test]
fn a_story_stays_until_the_script_has_captions() {
    let story = scenario("raft", "leader-cut-off");
    let kept = holds(&from(&story));
    assert_eq!(
        (&kept.steps, &kept.title, &kept.inputs),
        (&story.steps, &story.title, &story.inputs)
    );
    assert_eq!((kept.pointer(1), kept.default_end()), (story.pointer(1), story.default_end()));
    let own = holds(&(from(&story) + "title Mine\nat 300ms\n> Look."));
    assert_eq!((own.steps.len(), &*own.title, &own.inputs), (1, "Mine", &story.inputs));
}

#[test]
fn a_pasted_link_gives_the_branch_that_it_shows() {
    for start in [scenario("raft", "sandbox"), holds("raft A B C\nA times out\nwrite x=1")] {
        let mut session = open(&start);
        execute(&mut session, Command::RunTo(SECOND));
        execute(&mut session, Command::SeekTime(Time(10_000)));
        for node in [NodeId(1), NodeId(2)] {
            execute(&mut session, Command::StepForward);
            execute(&mut session, Command::Intervene(Input::Crash { node }));
        }
        let shared = saved::scenario_for_link(session.timeline());
        let wanted = events(&shared.current_branch().expect("it is sound"), SECOND);
        for fragment in [link::encode(&shared), link::shortest(&shared)] {
            let text = format!("from https://example.org/lab/#{fragment}\nexpect n2 n3 are down");
            assert!(script::is_script(&text) && script::protocol(&text) == Some("raft"));
            assert_eq!(events(&holds(&text), SECOND), wanted);
        }
    }
}

#[test]
fn ordinary_lines_work_while_the_timers_run() {
    let scenario = holds(
        "title Mine\nfrom Raft/Sandbox # five servers\nset servers = 3\nseed 5\n\
         wait until a leader\nwait 50ms\nwrite x=1\n  AppendEntries to n3 is lost\n\
         expect x=1 is not committed\nwait 100ms\nexpect x=1 is committed\nexpect n3 has no x\n\
         ask Who is next?\n- n2 if n2 is leader\n- n3\nyour move Crash it.\ncrash the leader\n\
         wait until n2 is leader\n> n2 leads.\n\
         task Stop it.\ngoal n2 is down\nsolution crash n2",
    );
    assert_eq!((scenario.seed, scenario.config["servers"], scenario.config["joint"]), (5, 3, 1));
    holds("from gossip/sandbox\nat 10ms n1 tells n7\nwait 20ms\nexpect n7 knows");
    assert_eq!(holds("from 3pc/sandbox").config["phases"], 3);
    let early = only_remark("from raft/sandbox\nwrite x=1", RemarkKind::Error, 2);
    assert!(early.contains("wait until a leader"), "{early}");
    let done = "from raft/sandbox\nat 9ms\nyour move Crash it.\nat 9ms crash n1";
    assert!(only_remark(done, RemarkKind::Error, 3).contains("a later time"));
    let hasty = "from raft/sandbox\nat 100ms crash n1\nRequestVote is lost";
    assert!(only_remark(hasty, RemarkKind::Warning, 3).contains("let more time pass"));
}

#[test]
fn what_no_script_can_start_from_is_refused_with_the_reason() {
    let record = link::encode(&scenario("raft", "leader-cut-off"));
    let mut all = library().into_iter().map(|row| scenario(row.protocol, row.id));
    let swarm = all.find(Scenario::is_swarm).expect("the library has swarms");
    let program = r#"{"format":1,"protocol":"code","version":1,"seed":1,"program":"for(;;);"}"#;
    for (written, reason) in [
        ("", "a playground or a link is missing"),
        ("raft", "write “from raft/sandbox”"),
        ("raft/sandpit", "“raft/sandpit” is no playground"),
        ("rafd/sandbox", "raft"),
        ("raft/leader-cut-off", "a story may change"),
        ("https://example.org/#p=raft&scene=leader-cut-off", "a story may change"),
        (&record[..200], "incomplete"),
        ("s1=________", "damaged"),
        (&link::encode_json("{"), "cannot be read"),
        (&link::encode_json(&" ".repeat(2 << 20)), "too large"),
        (&["s1=", &"A".repeat(70_000)].concat(), "65536 are read at most"),
        (&["s1=", &"A".repeat(300_000)].concat(), "at most 262144 bytes"),
        (&link::encode(&swarm), "a swarm"),
        (&link::encode_json(program), "a program"),
        (&script::link("from raft/sandbox"), "a script itself"),
    ] {
        let text = format!("from {written}\nat 1s\nat 2s");
        let error = only_remark(&text, RemarkKind::Error, 1);
        assert!(error.contains(reason) && script::is_script(&text), "{reason}: {error}");
    }
}

#[test]
fn files_links_and_courses_take_such_a_script() {
    for start in ["from paxos/sandbox\n".to_owned(), from(&scenario("paxos", "sandbox"))] {
        let text = start + "title Red\nat 10ms propose red at n1\nat 80ms\n> It is chosen.\n";
        let wanted = holds(&text);
        let file = ScenarioFile::from_bytes(text.as_bytes()).and_then(|file| file.scenario());
        assert_eq!(file.as_ref(), Ok(&wanted));
        let by_hand = format!("script={}", text.replace(' ', "+").replace('\n', ";"));
        for fragment in [script::link(&text), link::encode(&wanted), by_hand] {
            assert_eq!(link::decode(&fragment).as_ref(), Ok(&wanted), "{fragment}");
        }
        assert!(script::link(&text).ends_with("&p=paxos") && !script::is_diagram(&text));
        let course = format!("title = 'Week 5'\n[[items]]\nscript = \"\"\"\n{text}\"\"\"\n");
        let course = CourseFile::from_bytes(course.as_bytes()).and_then(|file| file.course());
        let item = course.expect("it is sound").items()[0].scenario().expect("it is sound");
        assert_eq!(item.map(|it| (it.inputs, it.steps)), Some((wanted.inputs, wanted.steps)));
    }
}

#[test]
fn a_mail_that_begins_with_from_opens_as_a_link() {
    let story = scenario("raft", "leader-cut-off");
    let address = format!("https://example.org/#{}", link::encode(&story));
    for mail in [
        "From: Ann <ann@example.org>\nSubject: Raft\n\nLINK",
        "From ann@example.org Sat Jan 2 10:59:46 2027\n\nLINK",
        "From LINK",
        "From LINK\n\nWait until you see this.\nAt 3 pm I will show it.",
        "from LINK\n\nyou can see why it fails",
        "From LINK\nAt 300 ms the leader is cut off.",
        "From\nLINK",
        "From Raft\nLINK",
        "From Raft/Paxos week:\nLINK",
    ] {
        let file = ScenarioFile::from_bytes(mail.replace("LINK", &address).as_bytes()).expect(mail);
        assert_eq!(file.scenario().expect(mail).steps, story.steps);
        assert!(file.link().is_some(), "{mail}");
    }
}

#[test]
fn an_error_tells_which_id_a_name_of_the_picture_has() {
    let played = faultline_scenario::script::play("from dns/sandbox\nat 10ms crash Resolver");
    let error = played.error().expect("lines go by ids").to_string();
    assert!(error.contains("n1 (Resolver)"), "{error}");
}
