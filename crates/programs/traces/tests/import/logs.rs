//! Logs with vector clocks that were put together from several files, or that lack something.

use super::{LOG, assert_remark, error, messages, names, read, with_expression};
use faultline_traces::{Options, import};

/// What GoVector appends to the file of a host that starts at this time.
fn execution(time: &str, entries: &[&str]) -> String {
    let entries: String = entries.iter().map(|clock| format!("{clock}\nworks\n")).collect();
    format!(" \n=== Execution #Tue Mar  5 {time} CET 2024  ===\n{entries}")
}

const SENDER: [&str; 2] = [r#"x {"x":1}"#, r#"x {"x":2}"#];
const RECEIVER: [&str; 2] = [r#"y {"y":1}"#, r#"y {"x":2, "y":2}"#];

#[test]
fn the_executions_that_govector_appends_for_each_host_are_one_run() {
    let log = execution("09:00:00", &SENDER) + &execution("09:00:02", &RECEIVER);
    let with_times = log.replace(" \n", "17  \n").replace("\nx {", "\n18 x {");
    let with_other_headings = log.replace("Execution #Tue", "the file of");
    for text in [log, with_times, with_other_headings] {
        let imported = read(&text);
        assert_eq!((imported.runs, names(&imported.recording)), (1, vec!["x", "y"]), "{text}");
        assert_eq!((messages(&imported.recording).len(), imported.recording.remarks.len()), (1, 2));
    }
}

#[test]
fn a_host_that_was_started_less_often_joins_the_run_nearest_in_time() {
    let log = execution("09:00:00", &SENDER[..1])
        + &execution("11:00:01", &SENDER)
        + &execution("11:00:00", &RECEIVER);
    let run = |run| import(&log, "t", &Options { run: Some(run), ..Options::default() });
    let [first, second] = [1, 2].map(|number| run(number).expect("it is there"));
    assert_eq!((first.runs, names(&first.recording)), (2, vec!["x"]));
    assert_eq!((second.events, messages(&second.recording).len()), (4, 1));
}

#[test]
fn what_a_log_lacks_is_told_with_the_host_and_the_line() {
    let log =
        |clocks: &[&str]| clocks.iter().map(|it| format!("{it}\nworks\n")).collect::<String>();
    for (clocks, remark) in [
        (&RECEIVER[..], "The clock in line 3 has heard from the host “x”, but the file has no"),
        (
            &[SENDER[0], RECEIVER[0], RECEIVER[1]],
            "“x” ends with its event 1, but the clock in line 5",
        ),
        (&[SENDER[0], r#"x {"x":3}"#], "“x” has gaps: its event 2 is missing before line 3"),
        (&[SENDER[0], r#"y {"x":1}"#], "In line 3, the clock of the host “y” has no count for “y”"),
        (&[SENDER[0], r#"x {"x":"#], "2 lines are left out, first line 3"),
    ] {
        assert_remark(&read(&log(clocks)).recording, remark);
    }
    let first_gap_us = |clocks: &[&str]| read(&log(clocks)).recording.first_gap_us;
    assert_eq!(first_gap_us(&[SENDER[0], r#"x {"x":2}"#]), None);
    assert_eq!(first_gap_us(&[SENDER[0], r#"x {"x":3}"#]), Some(20_000));
    assert_eq!(first_gap_us(&[SENDER[0], r#"y {"x":2, "y":1}"#]), Some(20_000));
    let refused = error(&log(&[r#"y {"x":1}"#]), &Options::default());
    assert!(refused.starts_with("line 1: the clock of the host “y” has no count"), "{refused}");
}

#[test]
fn a_title_above_a_log_does_not_give_its_texts_to_other_entries() {
    for title in ["My third try\n\n", "==> a-Log.txt <==\n", "# a comment\n"] {
        let recording = read(&format!("{title}{LOG}")).recording;
        assert_eq!(recording.events, read(LOG).recording.events, "{title}");
        assert_remark(&recording, "Line 1 is left out");
    }
}

#[test]
fn a_log_as_terminals_and_editors_leave_it_gives_the_same_recording() {
    for text in [
        LOG.replace('\n', "\r"),
        LOG.replace(" {", "\t{"),
        LOG.replace("\nb {", "\n\u{feff}b {"),
        LOG.replace("asks b", "\u{1b}[1;32masks b\u{1b}[0m"),
        format!("```text\n{LOG}```\n"),
    ] {
        assert_eq!(read(&text).recording, read(LOG).recording, "{text}");
    }
    assert_eq!(names(&read("main thread {\"main thread\":1}\nruns\n").recording), ["main thread"]);
}

#[test]
fn a_wrong_expression_is_explained_in_our_words() {
    for (start, cause) in
        [("(?=a)", "looks ahead"), ("(", "brackets are closed"), (r"(a)\1", "refers back")]
    {
        let expression = with_expression(&format!("{start}(?<host>a)(?<clock>b)(?<event>c)"));
        assert!(error(LOG, &expression).contains(cause), "{}", error(LOG, &expression));
    }
}
