//! Times, shares, ranges and numbers are read as people type them, and no suggestion changes one.

use super::{holds, only_remark};
use faultline_scenario::{Scenario, ScenarioFile, script};
use faultline_script::RemarkKind;

const RAFT: &str = "from raft/sandbox\n";
const TASK: &str = "raft A B C\nA times out\ntask Go.\n";
const SLIDER: &str =
    "gossip A B C\nset fanout = 2\nspread a rumour at A\nround\ntask Go.\ngoal all know\n";

/// The scenario without the text of its script, and the kinds of the remarks.
#[track_caller]
fn meaning(text: &str) -> (serde_json::Value, Vec<RemarkKind>) {
    let played = script::play(text);
    let kinds = played.remarks.iter().map(|remark| remark.kind).collect();
    let json = played.into_scenario().expect(text).to_json();
    let mut scenario: serde_json::Value = serde_json::from_str(&json).expect("it is JSON");
    scenario["script"].take();
    (scenario, kinds)
}

#[test]
fn every_line_takes_the_usual_forms_of_its_amounts() {
    let time = ("1.5s", "1,5s|1,5 Sec|1 500 ms|1500 milliseconds|0,025 minutes");
    let short = ("40ms", "0,04s|,04 s|40 msec");
    let range = ("10ms to 15ms", "10–15 ms|10-15ms|10ms - 15ms|10..15ms|10 to 15 ms|0,01–0,015 s");
    let share = ("2.5%", "2,5%|2,5 %|2.5 percent");
    let count = ("1000", "1,000");
    for (start, line, (plain, others)) in [
        (RAFT, "at @ crash n1", time),
        (RAFT, "at @: crash n1", time),
        (RAFT, "wait @", time),
        (RAFT, "set load = every @", time),
        (RAFT, "set heartbeat = @", (short.0, "0,04s|40 msec")),
        (RAFT, "set heartbeat @", (short.0, "0,04 s|40 ms")),
        (RAFT, "at @ pause n2", short),
        (RAFT, "at 5ms read x at n1 with timeout @", time),
        (RAFT, "at 5ms latency @", range),
        (RAFT, "at 5ms latency @", (range.0, "from 10 to 15 ms|between 10 and 15 ms")),
        (RAFT, "at 5ms latency @ between n1 and n2", range),
        (RAFT, "at 5ms loss @", share),
        (RAFT, "at 5ms n1 clock runs at @", share),
        (RAFT, "at 5ms bandwidth @ kbit/s, queue 10", count),
        (RAFT, "seed @", count),
        (RAFT, "place n1 at @ @", share),
        ("from paxos/sandbox\n", "set latency = @", range),
        ("from chain/sandbox\n", "set duplicates @", share),
        ("from swim/sandbox\n", "at 5ms loss @ between n1 and n2", share),
        ("ntp server S, client C\n", "C: clock @ behind\nexpect C has clock @ behind", time),
        ("raft A B C\nA times out\n", "write x=@ at A\nexpect x=@ is committed", count),
        ("raft A B C\nA times out\n", "write x=@\nexpect A has x=@", count),
        ("raft A B C\nA times out\n", "write x=@\nread x\nexpect the answer is @", count),
        ("raft A B C\n", "expect no request has waited more than @", time),
        ("raft A B C\n", "expect at most @ requests wait", count),
        ("raft A B C\n", "ask Who?\n- A if A is leader at @\n- B\nwait 2s\n> Who?", time),
        (TASK, "goal A is down for @\nwithin 2s\nsolution crash A", time),
        (TASK, "goal A is down\nwithin @\nsolution crash A", time),
        (SLIDER, "using fanout @", ("from 1 to 3", "from 1-3|1–3|1..3|between 1 and 3")),
        (
            SLIDER,
            "using fanout 1-3\nsolution set fanout = 3\nmistake No.\nafter set fanout = @",
            ("1 to 2", "1–2"),
        ),
    ] {
        let meaning_with = |amount| meaning(&[start, &line.replace('@', amount)].concat());
        let wanted = meaning_with(plain);
        for amount in others.split('|') {
            assert_eq!(meaning_with(amount), wanted, "{line}: {amount}");
        }
    }
}

#[test]
fn a_comma_with_two_meanings_is_refused_with_both() {
    for (start, line) in [
        (RAFT, "at 1,500ms crash n1"),
        (RAFT, "wait 1,500 ms"),
        (RAFT, "at 5ms latency 1,500–2000 ms"),
        (RAFT, "set latency = 1,500ms"),
        (RAFT, "set heartbeat_ms = 1,500"),
        ("ntp server S, client C\n", "expect C has clock 1,500ms ahead"),
        (TASK, "goal A is down for 1,500ms"),
        (TASK, "goal A is down\nwithin 1,500ms"),
    ] {
        let text = [start, line].concat();
        let said = only_remark(&text, RemarkKind::Error, text.lines().count());
        assert!(said.ends_with("write “1500ms” or “1.5ms”"), "{line}: {said}");
    }
}

#[test]
fn lists_and_decimal_points_keep_their_meaning() {
    assert_eq!(holds("raft A B C\nA: 1,100").disks, holds("raft A B C\nA: 1 100").disks);
    let text = [RAFT, "at 1.000ms crash n1"].concat();
    assert!(only_remark(&text, RemarkKind::Warning, 2).ends_with("“1ms” or “1000ms”"));
    let inputs = script::play(&text).into_scenario().map(|it| it.inputs);
    assert_eq!(inputs, Ok(holds(&[RAFT, "at 1ms crash n1"].concat()).inputs));
    holds(&[RAFT, "at 250.125ms crash n1\nat 1.500s restart n1"].concat());
}

#[test]
fn limits_are_in_the_units_that_people_write() {
    for (line, words) in [
        ("at 100ms load every 1us", "1us is out of range; it goes from 100us to 24h"),
        ("set load = every 2000min", "2000min is out of range"),
        ("at 100ms n1 clock runs at 0%", "0% is out of range; it goes from 0.1% to 10000%"),
        ("at 100ms read x at n1 with timeout 0,5ms", "500us is out of range; it goes from 1ms"),
        ("at 100ms latency 25h", "25h is more than a virtual day"),
        ("set heartbeat = 2h", "so it cannot be 2h"),
    ] {
        let said = only_remark(&[RAFT, line].concat(), RemarkKind::Error, 2);
        assert!(said.contains(words), "{line}: {said}");
    }
}

#[test]
fn a_scenario_file_takes_the_same_forms() {
    let read = |network: &str| -> Result<Scenario, String> {
        let text =
            format!("format = 1\nprotocol = 'echo'\nversion = 1\nseed = 1\n[network]\n{network}");
        let file = ScenarioFile::from_bytes(text.as_bytes());
        file.and_then(|file| file.scenario()).map_err(|error| error.to_string())
    };
    let wanted = read("latency_us = [1500, 2000]\nloss_ppm = 25000").expect("it is sound");
    assert_eq!(read("latency = '1,5–2 ms'\nloss_ppm = '2,5 %'"), Ok(wanted));
    assert!(read("latency = ['1ms', '1,000ms']").is_err_and(|it| it.contains("two meanings")));
}

/// The numbers of a line with their signs and marks, apart from those in names.
fn numbers(line: &str) -> Vec<&str> {
    let words = line.split([' ', '=', ':']).map(|word| word.trim_end_matches(char::is_alphabetic));
    let words = words.map(|word| word.trim_end_matches(['%', ',']));
    words
        .filter(|it| !it.starts_with(char::is_alphabetic) && it.contains(char::is_numeric))
        .collect()
}

/// Fills a form with odd amounts, and damages one of its words.
fn wrong_line(form: &str, draw: &mut impl FnMut(usize) -> usize) -> String {
    const NUMBERS: [&str; 10] =
        ["7", "2,5", "2.5", "1,500", "0,25", "-3", "12-15", ".5", "1e3", "40"];
    const UNITS: [&str; 6] = ["ms", "s", " s", "", " sek", "m"];
    let mut words = Vec::from_iter(form.split(' ').map(|word| {
        let (number, unit) = (NUMBERS[draw(NUMBERS.len())], UNITS[draw(UNITS.len())]);
        let word = word.replace("NODES", "n1").replace("NODE", "n2").replace("KIND", "everything");
        word.replace("TIME", &[number, unit].concat()).replace("TEXT", "x").replace('N', number)
    }));
    let index = draw(words.len());
    match draw(4) {
        0 => words[index].insert(0, 'q'),
        1 => words.insert(index, "really".to_owned()),
        2 => words.swap(0, index),
        _ => {}
    }
    words.join(" ")
}

#[test]
fn a_suggested_line_has_the_numbers_of_its_author() {
    let mut state = 1_u64;
    let mut draw = |count: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        usize::try_from(state >> 33).expect("it has 31 bits") % count
    };
    let mut suggested = 0;
    for start in ["from raft/sandbox", "from gossip/sandbox", "paxos 3", "ntp 2", "swim 4", "locks"]
    {
        let mut forms = script::line_forms(start);
        forms.retain(|form| form.split([' ', '=', '%']).any(|it| it == "N" || it == "TIME"));
        for _ in 0..12 {
            // Only the first eight wrong lines of a script get a suggestion.
            let lines = [(); 8].map(|()| wrong_line(&forms[draw(forms.len())], &mut draw));
            for remark in script::play(&format!("{start}\n{}", lines.join("\n"))).remarks {
                let Some((_, nearest)) = remark.text.split_once("The nearest valid line is “")
                else {
                    continue;
                };
                let (line, nearest) = (&lines[remark.line - 2], nearest.trim_end_matches('”'));
                // A damaged number has become a name, whose digits have to stay too.
                if !line.split(' ').any(|it| it.starts_with('q') && it.contains(char::is_numeric)) {
                    assert_eq!(numbers(nearest), numbers(line), "{line} became {nearest}");
                    suggested += 1;
                }
            }
        }
    }
    assert!(suggested > 40, "only {suggested} lines got a suggestion");
}

#[test]
fn a_suggestion_changes_no_unit_no_spelled_number_and_no_numbered_name() {
    for line in [
        "at 5ms bandwidth 8 Mbit/s, queue 10",
        "at 5ms loss 5 ppm",
        "at 2 sek crash n1",
        "wait 10–15 ms",
        "write x=two at n1",
        "crash n99",
    ] {
        let said = only_remark(&[RAFT, line].concat(), RemarkKind::Error, 2);
        assert!(!said.contains("nearest"), "{line}: {said}");
    }
}
