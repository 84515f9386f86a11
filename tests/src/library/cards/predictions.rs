//! In random runs of every protocol, what a card predicts is what then happens, and opening a card
//! never changes the run.

use super::{apply, card, in_flight, verdict};
use crate::parallel::for_each_on_all_cores;
use crate::support::iterations::iterations;
use crate::support::random_commands::open;
use faultline_analysis::chaos::random_scenario;
use faultline_explain::cards::{self, Card};
use faultline_kernel::Time;
use faultline_picture::Moment;
use faultline_scenario::catalogue::protocol_catalogue::PLAYGROUND as SCENE;
use faultline_scenario::{Input, Scenario, library_scenario, protocols};
use faultline_session::{Command, DisplayState, HeadlessRun, Session, describe, saved};
use faultline_sim::{Condition, EventKind, MessageId};

const END: Time = Time(1_500_000);
/// At how many moments of a run cards are opened, and how many moves are made step by step.
const MOMENTS: usize = 8;

/// A run with random settings, faults and requests, and some times at which it sends messages.
fn random_run(protocol: &str, seed: u64) -> (Scenario, Vec<Time>) {
    let start = library_scenario(protocol, SCENE).expect("every protocol has a playground");
    let mut scenario = random_scenario(&start, seed, END).expect("it has random runs");
    scenario.until_us = None;
    let run = HeadlessRun::of(&scenario, END).expect("it can be played");
    let sends = run.log().iter_from(0).filter(|record| record.kind() == EventKind::Send);
    let mut times: Vec<Time> = sends.map(|record| record.time).collect();
    times.dedup();
    let stride = times.len().div_ceil(MOMENTS).max(1);
    (scenario, times.into_iter().step_by(stride).collect())
}

/// Runs a check, which returns how many predictions it has compared, on runs of every protocol.
fn in_every_protocol(check: fn(&Scenario, &[Time]) -> usize) {
    let ids: Vec<&str> = protocols().map(|(about, _)| about.id).collect();
    for_each_on_all_cores(&ids, |protocol| {
        let seeds = 1..=iterations("FAULTLINE_CARD_RUNS", 6).max(2);
        let runs = seeds.map(|seed| random_run(protocol, seed));
        let compared: usize = runs.map(|(scenario, times)| check(&scenario, &times)).sum();
        assert!(compared > 0, "{protocol}: no prediction was compared");
    });
}

/// Plays on until the predicted events are over, and compares them with those of the run.
fn assert_comes_true(session: &mut Session, message: MessageId, predicted: &Card) {
    let before = predicted.verdict.as_ref().expect("it has a prediction");
    let last = before.evidence.last().expect("it names the delivery or the loss").time;
    apply(session, Command::RunTo(last.max(session.timeline().moment().time)));
    let context = format!("{}, {message:?}: {}", session.timeline().protocol(), before.headline);
    for row in &before.evidence {
        assert_eq!(
            describe::events(session.timeline(), row.event..row.event + 1).first(),
            Some(row),
            "{context}"
        );
    }
    let happened = card(session, message);
    assert_eq!((&happened.title, &happened.fields), (&predicted.title, &predicted.fields));
    let after = happened.verdict.expect("it has ended");
    assert_eq!((before.event, after.event), (None, Some(before.evidence[0].event)), "{context}");
    assert_eq!((&after.evidence, &after.rule), (&before.evidence, &before.rule), "{context}");
    assert_ne!(after.headline, before.headline, "the tense stays the same in {context}");
    for text in [&before.headline, &before.reason, &after.headline, &after.reason] {
        assert!(!text.contains("card-"), "a text is missing in {context}: {text}");
    }
}

#[test]
fn what_a_card_predicts_happens_and_the_run_stays_the_same() {
    in_every_protocol(|scenario, times| {
        let (mut session, mut untouched) = (open(scenario), open(scenario));
        let mut predictions: Vec<(Moment, MessageId, Card)> = Vec::new();
        for time in times {
            apply(&mut session, Command::RunTo(*time));
            let state = |it: &Session| {
                (
                    it.revision(),
                    it.timeline().end(),
                    describe::scene(it.timeline()),
                    saved::scenario(it.timeline()),
                )
            };
            let before = state(&session);
            for message in in_flight(&session).into_iter().take(2) {
                predictions.push((session.timeline().moment(), message, card(&session, message)));
                assert!(cards::of_node(&session, &DisplayState::default(), message.to).is_some());
            }
            assert!(
                describe::clients(session.timeline())
                    .iter()
                    .all(|it| cards::of_client(&session, it.id).is_some())
            );
            assert!(state(&session) == before, "{}: a card has changed it", scenario.protocol);
        }
        apply(&mut session, Command::RunTo(END));
        apply(&mut untouched, Command::RunTo(END));
        // A link has the checksum of the log.
        assert_eq!(saved::fragment(session.timeline()), saved::fragment(untouched.timeline()));

        predictions.retain(|(.., card)| {
            card.verdict.as_ref().is_none_or(|it| !it.is_conditional && !it.evidence.is_empty())
        });
        for (_, message, predicted) in &predictions {
            assert_comes_true(&mut untouched, *message, predicted);
        }
        if let Some((moment, message, predicted)) = predictions.first() {
            apply(&mut session, Command::Seek(*moment));
            assert_eq!(card(&session, *message), *predicted, "the past predicts the same");
        }
        predictions.len()
    });
}

#[test]
fn step_by_step_a_card_predicts_what_delivering_the_message_does() {
    in_every_protocol(|scenario, times| {
        let Some(&time) = times.get(times.len() / 2) else { return 0 };
        let mut scenario = scenario.clone();
        scenario.inputs.retain(|input| input.at <= time);
        let mut session = open(&scenario);
        apply(&mut session, Command::RunTo(time));
        apply(&mut session, Command::Intervene(Input::StepByStep));
        for moves in 0..MOMENTS {
            let can_arrive = |message: &MessageId| {
                session.timeline().simulated_condition(message.to) == Condition::Up
                    && !session.timeline().simulated_network().is_cut(message.from, message.to)
            };
            let Some(message) = in_flight(&session).into_iter().find(can_arrive) else {
                return moves;
            };
            let predicted = card(&session, message);
            apply(&mut session, Command::Intervene(Input::Deliver { message }));
            assert_comes_true(&mut session, message, &predicted);
            let reason =
                verdict(&session, message).reason + " This assumes that you deliver it now.";
            assert_eq!(predicted.verdict.expect("it has one").reason, reason.trim_start());
        }
        MOMENTS
    });
}
