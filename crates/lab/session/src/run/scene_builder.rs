//! Makes the scene of a moment.

use crate::run::scenario_run::{NodeSnapshot, ScenarioRun, is_held, mean_latency};
use faultline_kernel::{NodeId, NodeSpec, ProtocolInfo, Span, StatusWord, Time};
use faultline_picture::{
    Countdown, CutLink, MessageState, Moment, QUEUE_AT, Scene, SceneMessage, SceneNode,
};
use faultline_scenario::words;
use faultline_sim::{Condition, EventKind, FlightView, MessageId, Network, Record};
use std::cell::OnceCell;

/// How many messages are drawn at most. More could not be told apart, and would take too long.
const MESSAGES_MAX: usize = 5_000;

/// How many events are searched for messages that were lost a moment ago.
const LOST_LOOKBACK: u32 = 2_000;

/// The ids of the names of a protocol's kinds. Each is looked up only once for a scene.
struct KindNames {
    about: &'static ProtocolInfo,
    roles: Vec<OnceCell<&'static str>>,
    timers: Vec<OnceCell<&'static str>>,
    messages: Vec<OnceCell<&'static str>>,
}

impl KindNames {
    fn new(about: &'static ProtocolInfo) -> Self {
        let counts = [about.roles.len(), about.timers.len(), about.messages.len()];
        let [roles, timers, messages] = counts.map(|count| vec![OnceCell::new(); count]);
        Self { about, roles, timers, messages }
    }

    fn role(&self, kind: usize) -> &'static str {
        self.roles[kind].get_or_init(|| self.look_up("role", self.about.roles[kind].id))
    }

    fn timer(&self, kind: usize) -> &'static str {
        self.timers[kind].get_or_init(|| self.look_up("timer", self.about.timers[kind].id))
    }

    fn message(&self, kind: usize) -> &'static str {
        self.messages[kind].get_or_init(|| self.look_up("message", self.about.messages[kind].id))
    }

    fn look_up(&self, category: &str, id: &'static str) -> &'static str {
        words::id(&[self.about.id, category, id]).unwrap_or(id)
    }
}

/// The scene at `moment`. The view of the run must be at that moment.
pub fn scene(
    about: &'static ProtocolInfo,
    play: &ScenarioRun,
    moment: Moment,
    witnesses: &[NodeId],
) -> Scene {
    let ids = || (0..).map(NodeId).take(play.run.head().members().len());
    let names = &KindNames::new(about);
    let world = play.run.view();
    // The deadlines of stopped timers are those of the last step.
    let timers_now = if world.has_stopped_timers() { world.now() } else { moment.time };
    let mut suspicions = Vec::new();
    let mut overlay_links = None;
    let node = |id| {
        let facts = NodeSnapshot { condition: shown_condition(play, moment, id), ..play.facts(id) };
        if let Some(own) = &facts.node_view.overlay_links {
            let all: &mut Vec<_> = overlay_links.get_or_insert_default();
            own.iter().for_each(|link| {
                add_link_end(all, (id.min(link.to), id.max(link.to)), link.strong);
            });
        }
        let suspects =
            facts.node_view.marks.iter().filter(|mark| StatusWord::SUSPICIONS.contains(&mark.id));
        suspicions.extend(suspects.filter_map(|mark| Some((mark.about?, id))));
        let touched = play.run.view().touched() == Some(id);
        scene_node(names, id, facts, timers_now, touched, witnesses.contains(&id))
    };
    let mut nodes: Vec<SceneNode> = ids().map(node).collect();
    for (about, by) in suspicions {
        if let Some(suspected) = nodes.get_mut(about.index()) {
            suspected.suspected_by.push(by);
        }
    }
    let flying = play.messages();
    let network = play.network();
    let flying = flying
        .iter()
        // A message of a node to itself has no way on which it could be drawn.
        .filter(|facts| facts.name.from != facts.name.to)
        .take(MESSAGES_MAX)
        .map(|facts| scene_message(names, facts, network, moment.time));
    let lost = lost_messages(names, play, moment);
    Scene {
        moment,
        nodes,
        messages: flying.chain(lost).collect(),
        hidden_messages: hidden_messages(play),
        unlinked_pairs: unlinked_pairs(play),
        overlay_links: overlay_links.map(mutual_links),
        cut_links: cut_links(play),
        sides: play.network().sides(),
        holding: play.network().holding(),
    }
}

/// How many of the messages in flight a scene leaves out.
pub(crate) fn hidden_messages(play: &ScenarioRun) -> u32 {
    let hidden = play.run.view().flights().count().saturating_sub(MESSAGES_MAX);
    u32::try_from(hidden).unwrap_or(u32::MAX)
}

/// The nodes start one by one at time zero. One that is waiting for its turn has not crashed.
pub(crate) fn shown_condition(play: &ScenarioRun, moment: Moment, node: NodeId) -> Condition {
    let condition = play.run.view().condition(node);
    if condition != Condition::Down || moment.time > Time::ZERO {
        return condition;
    }
    let mut events = play.run.log().iter_from(0).take(moment.events as usize);
    let has_started = events.any(|it| it.kind() == EventKind::Boot && it.node_id() == Some(node));
    if has_started { condition } else { Condition::Up }
}

fn scene_node(
    names: &KindNames,
    id: NodeId,
    facts: NodeSnapshot,
    now: Time,
    touched: bool,
    witness: bool,
) -> SceneNode {
    let role = &names.about.roles[usize::from(facts.node_view.role)];
    let countdown = |timer: &faultline_sim::TimerView| {
        let kind = &names.about.timers[usize::from(timer.kind)];
        let remaining = timer.deadline.since(now);
        let whole = timer.deadline.since(timer.set_at).0.max(1);
        kind.shown.then(|| Countdown {
            word: names.timer(timer.kind.into()),
            left: share(remaining.0, whole),
            remaining,
        })
    };
    let mark = |mark: &StatusWord| (names.look_up("mark", mark.id), mark.about);
    SceneNode {
        id,
        group: facts.group,
        rank: facts.rank,
        role,
        role_word: names.role(facts.node_view.role.into()),
        badge: facts.node_view.badge.map(|badge| badge.number),
        condition: facts.condition,
        clock_ppm: facts.rate_ppm,
        countdowns: facts.timers.iter().filter_map(countdown).collect(),
        vote_count: facts.node_view.vote_count,
        strip: facts.node_view.strip,
        strip_before: facts.node_view.strip_before,
        tentative_cells: facts.tentative_cells,
        strip_is_queue: facts.node_view.strip_is_queue,
        settled: facts.node_view.marks.iter().any(|mark| StatusWord::SETTLED.contains(&mark.id)),
        suspected_by: Vec::new(),
        marks: facts.node_view.marks.iter().map(mark).collect(),
        writing: facts.writing,
        touched,
        witness,
    }
}

/// Adds one end of a link of the overlay network, and counts how many of its ends are strong.
fn add_link_end(
    overlay_links: &mut Vec<(NodeId, NodeId, u8)>,
    pair: (NodeId, NodeId),
    strong: bool,
) {
    match overlay_links.binary_search_by_key(&pair, |link| (link.0, link.1)) {
        Ok(place) => overlay_links[place].2 += u8::from(strong),
        Err(place) => overlay_links.insert(place, (pair.0, pair.1, strong.into())),
    }
}

/// The links of the overlay network. A strong one is strong at both ends.
fn mutual_links(overlay_links: Vec<(NodeId, NodeId, u8)>) -> Vec<(NodeId, NodeId, bool)> {
    overlay_links.into_iter().map(|(one, other, strong)| (one, other, strong > 1)).collect()
}

/// Pairs of nodes of which neither sends to the other.
fn unlinked_pairs(play: &ScenarioRun) -> Vec<(NodeId, NodeId)> {
    let members = play.run.head().members();
    // Protocols that restrict the links have a few dozen members at most.
    if members.iter().all(|member| member.links.is_none()) {
        return Vec::new();
    }
    let sends_to = |one: &NodeSpec, other: &NodeSpec| {
        one.links.as_ref().is_none_or(|links| links.contains(&other.id))
    };
    let pairs = members
        .iter()
        .enumerate()
        .flat_map(|(place, one)| members[place + 1..].iter().map(move |other| (one, other)));
    let unlinked = pairs.filter(|(one, other)| !sends_to(one, other) && !sends_to(other, one));
    unlinked.map(|(one, other)| (one.id, other.id)).collect()
}

fn scene_message(
    names: &KindNames,
    facts: &FlightView,
    network: &Network,
    now: Time,
) -> SceneMessage {
    if is_held(facts, network, now) {
        return message(names, facts.kind, facts.name, 1.0, MessageState::Held);
    }
    let sent = facts.name.sent_us;
    let progress = share(now.since(sent).0, facts.arrives.since(sent).0.max(1));
    message(names, facts.kind, facts.name, progress, MessageState::Flying)
}

fn message(
    names: &KindNames,
    kind: u8,
    name: MessageId,
    progress: f32,
    fate: MessageState,
) -> SceneMessage {
    let word = names.message(kind.into());
    let kind = &names.about.messages[usize::from(kind)];
    SceneMessage { name, kind, word, progress: progress.min(1.0), fate }
}

/// The messages that were lost a moment ago, at the positions where they were lost.
fn lost_messages(names: &KindNames, play: &ScenarioRun, moment: Moment) -> Vec<SceneMessage> {
    let visible = Span(mean_latency(play.network()).0.max(1));
    let log = play.run.log();
    let first = moment.events.saturating_sub(LOST_LOOKBACK);
    let recent = (first..moment.events).rev().filter_map(|event| log.get(event));
    let recent = recent.take_while(|record| moment.time.since(record.time) < visible);
    let lost =
        recent.filter(|record| record.kind() == EventKind::Lost && record.node != record.other);
    let picture = |record: &Record| {
        let sent_us = record.caused_by().and_then(|send| log.get(send)).map(|send| send.time);
        let name = MessageId {
            from: NodeId(record.node),
            to: NodeId(record.other),
            sent_us: sent_us.unwrap_or(record.time),
            ordinal: 0,
            copy: false,
        };
        let age = share(moment.time.since(record.time).0, visible.0);
        let progress =
            if record.is_overflow() { QUEUE_AT } else { f32::from(record.progress()) / 255.0 };
        message(names, record.subkind(), name, progress, MessageState::Lost { age })
    };
    lost.map(picture).collect()
}

/// Single links that are cut, in one direction or both. What a partition cuts follows from its
/// sides.
fn cut_links(play: &ScenarioRun) -> Vec<CutLink> {
    let cuts = play.network().cuts();
    let is_cut = |from, to| cuts.binary_search(&(from, to)).is_ok();
    let link = |&(one, other): &(NodeId, NodeId)| {
        let (from, to) = (one.min(other), one.max(other));
        CutLink { from, to, cut_forth: is_cut(from, to), cut_back: is_cut(to, from) }
    };
    // A link that is cut in both directions is in the list twice.
    let once = |(from, to): &&(NodeId, NodeId)| from < to || !is_cut(*to, *from);
    cuts.iter().filter(once).map(link).collect()
}

#[expect(clippy::cast_precision_loss, reason = "a position in a picture")]
fn share(part: u64, whole: u64) -> f32 {
    (part as f64 / whole.max(1) as f64).min(1.0) as f32
}

#[cfg(test)]
mod tests {
    use crate::{Session, describe};
    use faultline_kernel::{NodeId, Time};
    use faultline_picture::LinkKind;
    use faultline_scenario::sources::library;

    #[test]
    fn after_the_first_broadcast_the_strong_links_are_a_tree() {
        let mut scenario = library::scenario("broadcast", "tree").expect("it is there");
        let mut shapes = Vec::new();
        for open in [1_480_000, 1_900_000] {
            scenario.open_us = Some(Time(open));
            let mut session =
                Session::open(scenario.clone()).expect("a scenario of the library opens");
            while session.work(10_000) {}
            let scene = describe::scene(session.timeline());
            let count = scene.nodes.len();
            let ids = || (0..).map(NodeId).take(count);
            let strong =
                |one: &NodeId, other: &NodeId| scene.link_kind(*one, *other) == LinkKind::Strong;
            let mut reached = vec![NodeId(0)];
            let mut place = 0;
            while let Some(one) = reached.get(place).copied() {
                let next = ids().filter(|other| strong(&one, other) && !reached.contains(other));
                reached.extend(next.collect::<Vec<_>>());
                place += 1;
            }
            assert_eq!(reached.len(), count, "the strong links join all nodes");
            let overlay_links =
                scene.overlay_links.as_ref().expect("the protocol has an overlay network");
            shapes.push(overlay_links.iter().filter(|link| link.2).count() + 1 - count);
        }
        assert!(shapes[0] > 0, "before it every link is strong");
        assert_eq!(shapes[1], 0, "after it no strong link is redundant");
    }
}
