//! The requests of clients, each as a bar from its call to its answer.

use super::Reading;
use super::texts::say;
use super::texts::shortened;
use faultline_kernel::{NodeId, Value};
use faultline_picture::sequence::{self, Bar, Lane, Sequence, Tag, TagLook};
use faultline_picture::{Colour, Subject};
use faultline_scenario::words;
use faultline_sim::{AnswerFate, EventKind, RequestFate};
use std::collections::{BTreeMap, BTreeSet};

/// How many requests can be open at a time in a file, and in the view, which keeps these lanes free
/// so that no node moves. Further ones are written on the lanes of their nodes.
const LANES_MAX: usize = 4;
const LIVE_LANES: usize = 2;
/// A longer text loses its middle.
const LETTERS_MAX: usize = 36;

impl Reading<'_> {
    /// Adds the lanes with their bars, and returns the requests and answers that these show.
    pub(super) fn add_client_lanes(&self, sequence: &mut Sequence, is_live: bool) -> BTreeSet<u32> {
        let own = self.lanes.as_ref().map(|lanes| lanes.clients_above + lanes.clients_below > 0);
        let has_lanes = self.keys.clients.or(own).unwrap_or(true);
        let mut shown = BTreeSet::new();
        if !has_lanes || self.past.about.requests.is_empty() {
            return shown;
        }
        let (exchanges, past) = (self.exchanges(), &self.past);
        let clients = exchanges.iter().filter_map(|(it, _)| past.log.client(past.record(*it)));
        let has_several = clients.collect::<BTreeSet<_>>().len() > 1
            && self.direction.scenario.script().is_none();
        // The event up to which each lane is taken.
        let mut ends = vec![0; if is_live { LIVE_LANES } else { LANES_MAX }];
        for (request, end) in exchanges {
            let lane = ends.iter().position(|end| *end <= request);
            let Some((lane, client)) = lane.zip(past.log.client(past.record(request))) else {
                continue;
            };
            ends[lane] = end.map_or(u32::MAX, |end| end + 1);
            shown.extend([request].into_iter().chain(end));
            let mut text = shortened(self.request_words(request), LETTERS_MAX);
            if has_several {
                let arguments = [("name", client.to_string().into()), ("value", text.into())];
                text = words::say("picture-named-value", &arguments);
            }
            let [start, until] =
                [request, end.unwrap_or(request)].map(|it| past.at(past.handler(it)));
            sequence.bars.push(Bar {
                // A lane that is kept free lies above the others.
                lane: if is_live { LIVE_LANES - 1 - lane } else { lane },
                subject: Subject::Client(client),
                start,
                end: end.map(|_| until),
                text,
                colour: Colour::Soft,
                outcome: end.map(|end| self.outcome(end)),
            });
        }
        let used = ends.iter().filter(|end| **end > 0).count();
        let name = |lane| if lane < used { self.client_lane_name() } else { String::new() };
        let lanes = (0..if is_live { LIVE_LANES } else { used }).rev();
        sequence.lanes.extend(lanes.map(|lane| Lane { node: None, name: name(lane) }));
        shown
    }

    /// "Client", unless that could be confused with the lane of a node.
    fn client_lane_name(&self) -> String {
        let (usual, names) = (say("why-client", &[]), self.past.play.names());
        let is_taken = self.run.scene.nodes.iter().any(|it| names.of(it.id).starts_with(&usual));
        if is_taken { say("why-requests", &[]) } else { usual }
    }

    /// Gives the ends of the requests their events, once the nodes have their lanes.
    pub(super) fn add_client_events(&self, sequence: &mut Sequence, shown: &BTreeSet<u32>) {
        for event in shown.range(self.traffic.events.clone()) {
            let handler = self.past.handler(*event);
            if self.past.add_handler(sequence, handler).is_none() {
                sequence.event(self.past.at(handler), None, sequence::EventKind::Start);
            }
        }
    }

    /// Each request that lasts into the diagram, with the event that has ended it.
    fn exchanges(&self) -> Vec<(u32, Option<u32>)> {
        let (past, index) = (&self.past, self.past.play.log_index());
        let (start, mut events) = (self.traffic.events.start, Vec::new());
        for kind in [EventKind::Request, EventKind::Answer, EventKind::ClientTimeout] {
            let all = index.events(kind, 0, past.end);
            let earlier = all.partition_point(|event| *event < start).saturating_sub(4 * LANES_MAX);
            events.extend_from_slice(&all[earlier..]);
        }
        events.sort_unstable();
        // The index of each open request, by its number.
        let (mut all, mut open) = (Vec::<(u32, Option<u32>)>::new(), BTreeMap::<_, usize>::new());
        for event in events {
            let record = past.record(event);
            let number = match past.log.note(record).map(|note| note.args[0]) {
                Some(Value::Number(number)) => number,
                _ => record.other.into(),
            };
            let is_ignored = match record.kind() {
                EventKind::Request => record.request_fate() == RequestFate::Late,
                EventKind::Answer => record.answer_fate() != AnswerFate::Heard,
                _ => false,
            };
            if let Some(index) = (!is_ignored).then(|| open.remove(&number)).flatten() {
                all[index].1 = Some(event);
            }
            if record.kind() == EventKind::Request && !is_ignored {
                let is_refused = record.request_fate() == RequestFate::NodeDown;
                open.extend((!is_refused).then_some((number, all.len())));
                all.push((event, is_refused.then_some(event)));
            }
        }
        all.retain(|(request, end)| !self.skips(*request, *end));
        all.retain(|(request, end)| {
            end.is_none_or(|end| end >= start) && !self.hidden(*request).has("clients")
        });
        all
    }

    fn request_words(&self, event: u32) -> String {
        let (source, protocol) = (self.run.source, self.past.about.id);
        let words = source.request(event).map(|request| {
            let values: Vec<_> =
                request.values.iter().map(|(id, it)| (*id, (*it).into())).collect();
            let short = source.say(&[protocol, "request", request.kind.id, "short"], &values);
            short.unwrap_or_else(|| request.kind.id.to_owned())
        });
        let node = self.past.play.names().node(NodeId(self.past.record(event).node));
        say("why-asks", &[("request", words.unwrap_or_default().into()), ("node", node)])
    }

    fn outcome(&self, event: u32) -> Tag {
        let (source, protocol) = (self.run.source, self.past.about.id);
        let Some(answer) = source.answer(event) else {
            let is_down = self.past.is(event, EventKind::Request)
                && self.past.record(event).request_fate() == RequestFate::NodeDown;
            let id = if is_down { "picture-down" } else { "picture-unanswered" };
            return Tag::new(words::plain(id), Colour::Warning, TagLook::Stored);
        };
        let values = [("value", answer.value.into()), ("node", answer.node.into())];
        let short = source.say(&[protocol, "answer", answer.kind.id, "short"], &values);
        let text = short.unwrap_or_else(|| source.answer_in_full(event));
        let colour = if answer.is_wrong { Colour::Warning } else { Colour::Soft };
        Tag::new(shortened(text, LETTERS_MAX), colour, TagLook::Settled)
    }
}
