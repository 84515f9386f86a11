//! Reads the sequence diagram of a run, for the view and for files. *Why?* chooses its own events,
//! and shares the searches, the texts and the faults.

pub mod pseudocode;
pub mod past;
pub mod texts;
pub mod faults;
mod gaps;
mod repetitions;
mod traffic;
mod arrows;
mod lane_data;
mod states;
mod clients;
mod tags;

use super::run_reader::RunReader;
use super::{Direction, premise};
use crate::run::scenario_run::{ScenarioRun, mean_latency};
use faultline_kernel::illustration::{Figure, FigurePlace, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, Time};
use faultline_picture::sequence::{Causes, EventKind, Lane, Sequence};
use faultline_picture::{Drawn, Hidden, Point, Scene, ShownRun};
use faultline_scenario::{Scenario, words};
use faultline_sim::{Input, Party};
use past::Past;
use pseudocode::SequenceKeys;
use texts::say;
use traffic::{Keep, Traffic};

/// How many messages, requests and interventions a file has at most, and the view.
const DRAWN_EVENTS_MAX: usize = 400;
const LIVE_EVENTS_MAX: usize = 120;
/// A file with many lanes has fewer: their product is at most this.
const DRAWN_AREA_MAX: usize = 8_000;
/// The stage on which the view has space. On a larger one it is magnified.
const STAGE_NEEDED: [u16; 2] = [1_100, 500];
/// The height of a stage that the lanes cannot have.
const STAGE_EDGES: f32 = 60.0;

/// All that the parts of a diagram are read from.
struct Reading<'a> {
    past: Past<'a>,
    run: &'a ShownRun<'a>,
    direction: Direction<'a>,
    keys: &'a SequenceKeys,
    traffic: Traffic,
    /// What the protocol puts on its own lanes, if it has any.
    lanes: Option<Lanes>,
}

/// The diagram of a run from a time up to its scene. `letters` has the times of its steps.
pub(crate) fn of_story(
    play: &ScenarioRun,
    scene: &Scene,
    direction: Direction<'_>,
    from: Time,
    letters: &[(Time, String)],
) -> Sequence {
    let direction = direction.staged_by(direction.scenario, "");
    let reader = RunReader::new(play, scene, direction.scenario);
    let run = reader.shown_run(direction, &[]);
    let lanes = direction.kept_lanes().map_or(scene.nodes.len(), |kept| kept.len());
    let count = DRAWN_EVENTS_MAX.min(DRAWN_AREA_MAX / lanes.max(1));
    let needs_end = direction.was_played_by_hand() || play.is_recording();
    let keep = if needs_end { Keep::AroundSteps(count) } else { Keep::First(count) };
    read(&reader, &run, direction, (from, keep), letters)
}

/// The figure of the view `sequence`. If the stage is too low for it, the graph says so instead.
pub(super) fn as_view(
    reader: &RunReader<'_>,
    run: &mut ShownRun<'_>,
    direction: Direction<'_>,
    size: Point,
) -> Option<Box<dyn Drawn>> {
    let now = run.scene.moment.time;
    let begin = direction.story.and_then(Scenario::story_begin).filter(|begin| *begin <= now);
    let steps = direction.steps().iter().filter(|step| step.at_us < now);
    let steps: Vec<_> = steps.map(|step| (step.at_us, String::new())).collect();
    let extent = (begin.unwrap_or_default(), Keep::Latest(LIVE_EVENTS_MAX));
    let count = run.illustration.cards.iter().filter(|card| card.is_absent).count();
    let count = direction.kept_lanes().map_or(run.scene.nodes.len() - count, |kept| kept.len());
    let sequence = (Sequence::lanes_in(size.y - STAGE_EDGES) >= count)
        .then(|| read(reader, run, direction, extent, &steps))
        .filter(|sequence| sequence.height_min(run) <= size.y - STAGE_EDGES);
    let shown = &mut run.illustration;
    if sequence.is_none() {
        let text = say("why-too-many", &[("count", count.into())]);
        shown.tally = Some((Phrase::text(text), Tint::Warning));
        return None;
    }
    (shown.figure, shown.figure_place) =
        (Some(Figure::Lanes(Lanes::default())), FigurePlace::Alone);
    (shown.tally, shown.density, shown.stage_needed) = (None, None, Some(STAGE_NEEDED));
    shown.graph.iter_mut().for_each(|graph| graph.figure_has_logs = false);
    Some(Box::new(sequence?))
}

fn read(
    reader: &RunReader<'_>,
    run: &ShownRun<'_>,
    direction: Direction<'_>,
    (from, keep): (Time, Keep),
    letters: &[(Time, String)],
) -> Sequence {
    let mut past = Past::of(reader.play, run.scene.moment.events);
    past.is_by_steps = reader.play.is_recording();
    let (whole, usual) = (past.end, SequenceKeys::default());
    let keys = past.pseudocode.map_or(&usual, |code| &code.sequence);
    let mut traffic = Traffic::of(&past, direction, from, keep);
    let causes = &direction.causes[..direction.causes.partition_point(|event| *event < whole)];
    let ends = causes.first().zip(causes.last()).map(|(first, last)| [*first, *last]);
    let far_ends = ends.filter(|[first, _]| *first < traffic.events.start);
    if let Some(ends) = far_ends {
        traffic = Traffic::of_causes(&past, direction, ends);
    }
    past.end = traffic.events.end;
    let lanes = lane_data::of(reader, keys);
    let reading = Reading { past, run, direction, keys, traffic, lanes };

    let mut sequence = reading.empty_sequence(causes);
    let requests = reading.add_client_lanes(&mut sequence, matches!(keep, Keep::Latest(_)));
    let nodes = reading.nodes();
    let lane = |node: &NodeId| Lane { node: Some(*node), name: reader.play.names().of(*node) };
    sequence.lanes.extend(nodes.iter().map(lane));
    let Reading { past, traffic, .. } = &reading;
    let last = past.end.saturating_sub(1);
    let mut faults = faults::all_during(past, &nodes, traffic.events.start.min(last)..=last);
    faults.retain(|fault| !reading.skips(fault.start, fault.end));
    faults::add(&mut sequence, past, &faults, traffic.events.start);
    faults::add_lost_disks(&mut sequence, past, traffic.events.clone());
    reading.add_arrows(&mut sequence);
    reading.add_states(&mut sequence);
    reading.add_tags(&mut sequence, &requests);
    reading.add_cut(&mut sequence);
    reading.add_gaps(&mut sequence);

    let end = (past.end < whole).then(|| past.record(past.end).time);
    let is_drawn = |time: Time| time >= traffic.from && end.is_none_or(|end| time < end);
    for (rank, (time, letter)) in (0..).zip(letters).filter(|(_, (time, _))| is_drawn(*time)) {
        let at = (*time, lane_data::AFTER_NODES + rank);
        sequence.event(at, None, EventKind::Step(letter.clone()));
    }
    if !matches!(keep, Keep::Latest(_)) {
        sequence.footnotes.extend(premise::broken_rules(reader.play, direction));
    }
    sequence.footnotes.extend(traffic.lacks_routine.then(|| say("why-no-routine", &[])));
    let cut_short = |end| {
        let ids = ["why-cut-short", "why-cut-short-step"];
        let (id, moment) = words::about_moment(ids, end, reader.play.time_scale);
        say(id, &[moment])
    };
    sequence.footnotes.extend(end.map(cut_short));
    far_ends.and_then(|_| sequence.only_causes()).unwrap_or(sequence)
}

impl Reading<'_> {
    /// A diagram without lanes, which marks these events.
    fn empty_sequence(&self, causes: &[u32]) -> Sequence {
        let causes = (!causes.is_empty()).then(|| Causes {
            events: causes.iter().copied().collect(),
            note: say("why-causes-bold", &[]),
            note_alone: say("why-causes-alone", &[]),
            label: say("why-cause", &[]),
        });
        Sequence {
            latency: mean_latency(self.past.play.network()),
            continued: say("why-continued", &[]),
            earlier: say("why-earlier", &[]),
            lacks_start: self.traffic.lacks_start,
            causes,
            ..Sequence::default()
        }
    }

    /// The parts that are hidden of what happens in an event.
    fn hidden(&self, event: u32) -> Hidden<'_> {
        self.direction.hidden_at(self.past.record(event).time)
    }

    /// The nodes keep their order, but the sides of a partition stay together: those of the latest,
    /// or else of the first that is planned. Two nodes that are a group of their own, such as two
    /// proposers, have the other nodes between them.
    fn nodes(&self) -> Vec<NodeId> {
        let (scene, cards) = (self.run.scene, &self.run.illustration.cards);
        let is_shown = |node: &NodeId| {
            let is_end = |it: &traffic::Message| it.is_drawn && it.way.contains(node);
            !cards.get(node.index()).is_some_and(|card| card.is_absent)
                || self.traffic.messages.iter().any(is_end)
        };
        let mut nodes: Vec<NodeId> = scene.nodes.iter().map(|it| it.id).filter(is_shown).collect();
        if let Some(kept) = self.direction.kept_lanes() {
            nodes.retain(|node| kept.contains(node));
        }
        let group = |node: &NodeId| scene.nodes[node.index()].group;
        if let [one, other, third, _, ..] = &nodes[..]
            && group(one) == group(other)
            && group(one) != group(third)
        {
            nodes[1..].rotate_left(1);
        }
        let mut cuts = self.past.play.run.inputs().iter().filter_map(|it| match &it.input {
            Input::Cut { groups } => Some((it.at, groups)),
            _ => None,
        });
        let latest = cuts.clone().rfind(|(time, _)| *time <= scene.moment.time);
        let Some((_, groups)) = latest.or_else(|| cuts.next()) else { return nodes };
        let side = |node| groups.iter().position(|group| group.contains(&Party::Node(node)));
        let order: Vec<_> = nodes.iter().map(|node| side(*node)).collect();
        nodes.sort_by_cached_key(|node| order.iter().position(|other| *other == side(*node)));
        nodes
    }
}
