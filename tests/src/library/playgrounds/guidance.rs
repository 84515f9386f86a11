//! What each protocol's `guidance.toml` names exists, and the settings that it offers help.

use super::sessions::{begin, said, scripts, take_step};
use super::texts::Texts;
use super::{check_each, file_of};
use crate::library::pictures::go_to;
use crate::support::random_commands::open;
use faultline_explain::playground::{self, Journal, Remedy, SentenceRow};
use faultline_explain::settings;
use faultline_kernel::NodeId;
use faultline_kernel::playground::Tone;
use faultline_scenario::{library, library_scenario, protocols};
use faultline_session::{DisplayState, HeadlessRun, Session};
use serde::Deserialize;
use std::collections::BTreeMap;

#[derive(Deserialize, Default)]
#[serde(default, deny_unknown_fields)]
struct Guidance {
    journal: BTreeMap<String, Vec<String>>,
    remedies: BTreeMap<String, Vec<String>>,
    hints: BTreeMap<String, Vec<String>>,
    compare: BTreeMap<String, Vec<String>>,
}

fn guidance(protocol: &str) -> Guidance {
    toml::from_str(&file_of(protocol, "presentation/guidance.toml")).expect(protocol)
}

#[test]
fn notes_goals_and_steps_exist() {
    check_each(|start| {
        let (about, _) = protocols().find(|it| it.0.id == start.protocol).expect("it is listed");
        let Guidance { journal, hints, compare, .. } = guidance(about.id);
        let texts = Texts::of(about.id).0;
        let mut unknown: Vec<String> = journal.into_values().flatten().collect();
        unknown.extend(texts.keys().filter_map(|id| Some(id.strip_prefix("decision-")?.into())));
        unknown.retain(|id| about.notes.iter().all(|note| note.id != id));
        let names = compare.values().flatten().filter_map(|it| it.split(' ').next());
        let texts_of_variants = names.map(|name| format!("variant-{name}"));
        unknown.extend(texts_of_variants.filter(|id| !texts.contains_key(id)));
        for (goal, steps) in hints {
            let source = &texts[&format!("goal-{goal}")];
            let is_sound = |number: u32, step: &str| match step.split(' ').collect::<Vec<_>>()[..] {
                [id, "=" | "<=" | ">=", value] => {
                    texts.contains_key(&format!("control-{id}")) && value.parse::<u64>().is_ok()
                }
                ["press" | "repeat", id] => texts.contains_key(&format!("button-{id}")),
                ["crash" | "cut", node] => node == "leader" || NodeId::parse(node).is_some(),
                ["crash" | "cut"] => number == 1 || source.contains(&format!(".step-{number} ")),
                _ => ["restart", "heal", "wait"].contains(&step),
            };
            unknown.extend((1..).zip(steps).filter(|it| !is_sound(it.0, &it.1)).map(|it| it.1));
        }
        unknown
    });
}

fn offer(session: &Session, id: &str) -> Option<(SentenceRow, Remedy)> {
    let sentence = said(session, id)?;
    playground::remedy_for(session, &sentence).map(|remedy| (sentence, remedy))
}

/// Whether the same actions with the offered setting lead neither to this trouble nor a violation.
fn helps(session: &Session, (sentence, remedy): &(SentenceRow, Remedy)) -> bool {
    let replay =
        settings::with_setting(session, &remedy.row, remedy.value).expect("it was offered");
    let mut run = HeadlessRun::begin(&replay, true).expect("it is sound");
    run.play_until(session.timeline().moment().time);
    let sentences = playground::playground_at_end(&run).expect("it has one").sentences;
    let lines = Journal::default().of_run(&run);
    sentences.iter().all(|it| it.phrase.id != Some(sentence.id) && it.tone != Tone::Broken)
        && lines.iter().flat_map(|line| &line.sentence).all(|it| it.id != sentence.id)
}

fn helps_in_a_story(protocol: &str, id: &str) -> bool {
    library().iter().filter(|row| row.protocol == protocol).any(|row| {
        let story = library_scenario(protocol, row.id).expect("it is listed");
        let Some(mut session) = (!story.is_swarm()).then(|| open(&story)) else { return false };
        story.steps.iter().any(|step| {
            go_to(&mut session, step.at_us);
            offer(&session, id).is_some_and(|offer| helps(&session, &offer))
        })
    })
}

#[test]
fn every_offered_setting_ends_its_trouble() {
    check_each(|start| {
        let (mut untried, mut problems) = (guidance(&start.protocol).remedies, Vec::new());
        for script in scripts(&start.protocol) {
            let mut session = begin(start, &script).expect("its settings exist");
            let mut display = DisplayState::default();
            for step in &script.steps {
                let Some(id) = step["says"].as_str() else {
                    take_step(&mut session, &mut display, step).expect("it is possible");
                    continue;
                };
                let Some(offer) = offer(&session, id) else { continue };
                untried.remove(id);
                if !helps(&session, &offer) {
                    problems.push(format!("{} does not help with {id}", offer.1.label));
                }
            }
        }
        untried.retain(|id, _| !helps_in_a_story(&start.protocol, id));
        problems.extend(untried.keys().map(|id| format!("no run shows the remedy for {id}")));
        problems
    });
}
