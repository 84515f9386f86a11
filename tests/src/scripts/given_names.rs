//! The names that an author gives replace the ids and the protocol's own names in every text.

use crate::parallel::for_each_on_all_cores;
use crate::support::library_scenarios::sampled_scenarios;
use faultline_explain::playground;
use faultline_kernel::{NodeId, Time};
use faultline_lab::lower_views;
use faultline_picture::lower_views::TableCell;
use faultline_picture::{Picture, Point, Shape};
use faultline_scenario::{Scenario, protocols};
use faultline_session::picture::Figures;
use faultline_session::{Command, DisplayState, Session, describe};
use std::collections::BTreeSet;

const NAMES: [&str; 12] = [
    "Oslo",
    "Rome",
    "Lima",
    "Kyiv",
    "Johannesburg",
    "Quito",
    "Tunis",
    "Perth",
    "Nairobi",
    "Seoul",
    "Vienna",
    "Ulaanbaatar",
];
/// Phrases in which a former name is a zone of the DNS or an ordinary word, and means no node.
const NO_NAMES: [&str; 3] = ["example.org", ".org server", "Edge servers"];
pub(super) const SIZES: [Point; 2] = [Point::new(1_000.0, 600.0), Point::new(390.0, 480.0)];

pub(super) fn session_at(scenario: Scenario, time: Time) -> Session {
    let mut session = Session::open(scenario).expect("it is sound");
    while session.work(100_000) {}
    go_to(&mut session, time);
    session
}

fn go_to(session: &mut Session, time: Time) {
    let is_played = time <= session.timeline().end().time;
    let command = if is_played { Command::SeekTime(time) } else { Command::RunTo(time) };
    session.apply(command).expect("it can be played");
    while session.work(100_000) {}
}

pub(super) fn drawn(picture: Picture) -> Vec<String> {
    let shapes = picture.marks.into_iter().flat_map(|mark| mark.shapes);
    shapes
        .filter_map(|it| if let Shape::Text(_, text, ..) = it { Some(text) } else { None })
        .collect()
}

/// The texts of the pictures, tables, panels and sentences of a moment.
pub(super) fn all_texts(session: &Session) -> Vec<String> {
    let mut texts = SIZES.map(|size| drawn(describe::picture(session, size))).concat();
    texts.extend(describe::figure_table(session, &DisplayState::default(), Figures::ALL).concat());
    for (heading, cells) in lower_views::table(session, 20).rows {
        texts.extend([heading.name, heading.short_name]);
        for cell in cells {
            let (TableCell::Value(text) | TableCell::Entry { text, .. }) = cell;
            texts.push(text);
        }
    }
    let scene = describe::scene(session.timeline());
    let of_nodes = scene
        .nodes
        .iter()
        .filter_map(|it| Some(describe::node_panel(session.timeline(), it.id)?.fields));
    let of_messages = scene
        .messages
        .iter()
        .filter_map(|it| Some(describe::message_panel(session.timeline(), &it.name)?.fields));
    texts.extend(of_nodes.chain(of_messages).flatten().flat_map(|row| [row.label, row.value]));
    let events = scene.moment.events;
    texts.extend(
        describe::events(session.timeline(), events.saturating_sub(200)..events)
            .into_iter()
            .map(|it| it.text),
    );
    texts.extend(playground::narration_of(session, None).map(|narration| narration.text()));
    texts
}

/// The texts of a story, with other names, that still have an id or a former name.
fn leftovers(story: &Scenario) -> BTreeSet<String> {
    let mut former =
        describe::node_names(Session::open(story.clone()).expect("it is sound").timeline());
    let ids: Vec<String> = (0..).map(|it| NodeId(it).to_string()).take(former.len()).collect();
    let mut json: serde_json::Value = serde_json::from_str(&story.to_json()).expect("it is JSON");
    let names = NAMES.map(String::from).into_iter().chain((1..).map(|it| format!("X{it}")));
    json["names"] = ids.iter().cloned().zip(names).collect();
    let mut scenario = Scenario::from_value(&json).expect("it is sound");
    let steps = scenario.steps.clone();
    scenario.remove_steps(..);
    // A name that the story gives may also be that of a site or a value.
    let mut nodes = (0..).map(NodeId);
    former.retain(|_| nodes.next().is_some_and(|node| story.staging.name(node).is_none()));
    former.extend(ids);

    let (mut session, mut texts) = (session_at(scenario, Time::ZERO), BTreeSet::new());
    for step in steps {
        go_to(&mut session, step.at_us);
        texts.extend(all_texts(&session));
    }
    for (view, _) in describe::views(session.timeline()) {
        session.set_view(view);
        texts.extend(drawn(describe::picture(&session, SIZES[0])));
    }
    let spaced = |text: &str| format!(" {} ", text.replace(|it: char| !it.is_alphanumeric(), " "));
    let former: Vec<String> = former.iter().map(|name| spaced(name)).collect();
    texts.retain(|text| {
        let text = spaced(&NO_NAMES.iter().fold(text.clone(), |text, it| text.replace(it, "")));
        former.iter().any(|name| text.contains(name))
    });
    texts
}

#[test]
fn no_text_of_any_protocol_calls_a_named_node_by_its_id_or_its_former_name() {
    let stories = sampled_scenarios();
    let results = for_each_on_all_cores(&stories, |(_, story)| leftovers(story));
    let (mut checked, mut wrong) = (BTreeSet::new(), Vec::new());
    for ((id, story), texts) in stories.iter().zip(results) {
        checked.insert(&story.protocol);
        wrong.extend(texts.iter().take(4).map(|text| format!("{id}: {text}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert_eq!(checked.len(), protocols().count());
}
