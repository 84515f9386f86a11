//! What holds of every question that a protocol declares.

use faultline_analysis::explore::{
    Answer, CounterExample, Outcome, PAGE_BYTES_MAX, Question, Search, has_questions, questions,
};
use faultline_kernel::questions::Network;
use faultline_scenario::{Input, Scenario, protocols};
use faultline_session::{Command, HeadlessRun, Session, TaskState, describe};
use faultline_sim::{EventKind, MessageId};
use std::collections::BTreeSet;

/// These ask for more than their protocols promise, so they break with all their rules.
const IMPOSSIBLE: [(&str, &str); 2] = [("generals", "attack-alone"), ("commit", "three-phase")];

fn all_questions() -> impl Iterator<Item = Question> {
    protocols().map(|(about, _)| about.id).flat_map(questions)
}

fn answer(question: &Question, bytes_max: usize) -> Outcome {
    let mut search = Search::start(question, bytes_max).expect(question.id);
    while search.work(10_000) {}
    let outcome = search.outcome().expect("it has ended").clone();
    assert_eq!(outcome.counter_example.is_some(), outcome.answer == Answer::Broken);
    for text in outcome.scope.iter().chain([&outcome.sentence, &search.progress().text]) {
        assert!(text.ends_with(['.', '”']) && !text.contains("prove"), "{text}");
    }
    outcome
}

fn assert_breaks(question: &Question) {
    let outcome = answer(question, PAGE_BYTES_MAX);
    let name = format!("{}/{}: {}", question.protocol, question.id, outcome.scope[0]);
    let found = outcome.counter_example.unwrap_or_else(|| panic!("{name} {}", outcome.sentence));
    let last = found.steps.last().expect(&name);
    for scenario in [&found.scenario, &found.story] {
        let stored = Scenario::from_json(&scenario.to_json()).expect(&name);
        let run = HeadlessRun::of(&stored, last.at).expect(&name);
        let broken = run.broken(0..run.log().len()).find(|it| it.property == found.property);
        assert!(last.text.contains(&broken.expect(&name).text), "{name}");
        assert!(run.log().iter_from(0).all(|it| it.kind() != EventKind::NoEffect), "{name}");
    }
    assert!(found.steps.iter().all(|step| !step.text.is_empty()), "{name}");
    let claims_shortest = outcome.sentence.contains("No shorter");
    assert!(!claims_shortest || question.network == Network::AnyOrder, "{name}");
    assert_eq!(solve_puzzle(&found), TaskState::Done, "{name}");
}

/// Does what the counter-example does, as a reader of the puzzle would.
fn solve_puzzle(found: &CounterExample) -> TaskState {
    let puzzle = Scenario::from_json(&found.puzzle.to_json()).expect("the puzzle is sound");
    let mut session = Session::open(puzzle).expect("it opens");
    let apply = |session: &mut Session, command| {
        session.apply(command).expect("the reader may do this");
        while session.timeline().pending() {
            session.work(10_000);
        }
    };
    session.tell_story();
    apply(&mut session, Command::RunTo(found.puzzle.steps[0].at_us));
    assert_eq!(session.story().task().map(|task| task.state), Some(TaskState::Open));
    let end = found.steps.last().expect("it has steps").at;
    let original = HeadlessRun::of(&found.scenario, end).expect("it plays");
    let (inputs, mut seen) = (&found.scenario.inputs, BTreeSet::new());
    for (place, scheduled) in inputs.iter().enumerate().skip(1) {
        seen.extend(
            describe::scene(session.timeline())
                .messages
                .iter()
                .map(|it| MessageId { copy: false, ..it.name }),
        );
        let same = |message| counterpart(message, &original, &seen);
        let input = match scheduled.input.clone() {
            // In such a puzzle all disks are slow from the start.
            Input::Override(_) => continue,
            Input::Deliver { message } => Input::Deliver { message: same(message) },
            Input::Duplicate { message } => Input::Duplicate { message: same(message) },
            other => other,
        };
        apply(&mut session, Command::Intervene(input));
        let pause = inputs.get(place + 1).map_or(end, |next| next.at).since(scheduled.at);
        let next = session.timeline().moment().time + pause;
        apply(&mut session, Command::RunTo(next));
    }
    session.story().task().expect("the puzzle has a task").state
}

/// The reader acts at other times, so a message is recognised by its position on its link.
fn counterpart(id: MessageId, original: &HeadlessRun, seen: &BTreeSet<MessageId>) -> MessageId {
    let sends = original.log().iter_from(0).filter(|it| it.kind() == EventKind::Send);
    let on_link = sends.filter(|it| (it.node_id(), it.other) == (Some(id.from), id.to.0));
    let position = on_link.filter(|it| it.time < id.sent_us).count() + usize::from(id.ordinal);
    let same = seen.iter().filter(|it| (it.from, it.to) == (id.from, id.to)).nth(position);
    MessageId { copy: id.copy, ..*same.expect("the reader's run has sent it too") }
}

#[test]
fn without_any_one_rule_the_default_bounds_give_a_counter_example_and_a_puzzle() {
    for question in all_questions() {
        for rule in &question.rules {
            let mut without = question.clone();
            without.switch_off(rule.id).expect("it is listed");
            assert_breaks(&without);
        }
    }
}

#[test]
fn with_all_rules_the_search_ends_within_the_memory_of_the_page_and_finds_nothing() {
    for question in all_questions() {
        if IMPOSSIBLE.contains(&(question.protocol, question.id)) {
            assert_breaks(&question);
            continue;
        }
        assert!(!question.rules.is_empty(), "nothing shows that {} can fail", question.id);
        let Outcome { answer, sentence, .. } = answer(&question, PAGE_BYTES_MAX);
        assert_eq!(answer, Answer::NoViolation, "{}: {sentence}", question.text);
    }
}

#[test]
fn every_question_has_its_texts_and_names_only_knobs_that_exist() {
    for protocol in protocols().map(|(about, _)| about.id) {
        assert_eq!(has_questions(protocol), !questions(protocol).is_empty(), "{protocol}");
    }
    for question in all_questions() {
        assert!(question.text.ends_with('?'), "{}", question.text);
        let labels = question.bounds.iter().map(|bound| &bound.label);
        for text in labels.chain(question.rules.iter().map(|rule| &rule.text)) {
            assert!(text.starts_with(char::is_uppercase), "{text} is missing");
        }
        let declared = question.setup(0).expect(question.id).1.question;
        let mut scenario = Scenario::plain(question.protocol, 1).expect("it exists");
        let sizes = declared.sizes.iter().map(|size| (size.id, size.max));
        let knobs = sizes.chain(declared.knobs.iter().copied());
        scenario.config.extend(knobs.map(|(id, value)| (id.to_owned(), value)));
        scenario.check().expect(question.id);
    }
}

#[test]
fn a_search_that_is_stopped_or_runs_out_of_memory_is_undecided() {
    for mut question in all_questions().filter(|question| !question.rules.is_empty()) {
        question.bounds.iter_mut().for_each(|bound| bound.value = bound.max);
        let outcome = answer(&question, 2_000_000);
        assert_eq!(outcome.answer, Answer::Undecided, "{}", question.text);
        assert!(outcome.sentence.contains("memory limit of 2 MB"), "{}", outcome.sentence);

        let mut search = Search::start(&question, PAGE_BYTES_MAX).expect(question.id);
        assert!(search.work(100) && search.progress().generated < 200);
        search.stop();
        assert!(!search.work(100));
        assert_eq!(search.outcome().map(|outcome| outcome.answer), Some(Answer::Undecided));
    }
}

#[test]
fn the_estimate_of_the_memory_is_at_least_half_of_what_is_allocated() {
    const LIMIT: usize = 5_000_000;
    for mut question in all_questions().filter(|question| !question.rules.is_empty()) {
        question.bounds.iter_mut().for_each(|it| it.value = it.max.min(it.value + 2));
        let peak = allocation_counter::measure(|| drop(answer(&question, LIMIT))).bytes_max;
        assert!(peak < 2 * LIMIT as u64, "{}: {peak} bytes", question.text);
    }
}

#[test]
fn a_bound_out_of_range_is_refused() {
    for mut question in all_questions() {
        (question.bounds[0].value, question.bounds[0].max) = (1_000, 1_000);
        let error = Search::start(&question, PAGE_BYTES_MAX).err().expect(question.id);
        assert!(error.to_string().contains("1000 is out of range"), "{error}");
    }
}

#[test]
fn a_counter_example_that_needs_a_duplicate_replays() {
    for mut question in questions("mutex").into_iter().filter(|it| it.id == "coordinator") {
        question.switch_off("take_back").expect("it is offered");
        question.set_bound("timeouts", 0).expect("it is in range");
        assert_eq!(answer(&question, PAGE_BYTES_MAX).answer, Answer::NoViolation);
        question.set_bound("duplicates", 1).expect("it is in range");
        assert_breaks(&question);
    }
}
