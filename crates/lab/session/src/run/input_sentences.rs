//! Makes a sentence of each input.

use crate::run::event_text::label;
use crate::run::scenario_run::ScenarioRun;
use faultline_kernel::{Damage, NodeId, ProtocolInfo, Span, SpanRange};
use faultline_scenario::Input;
use faultline_scenario::scenario::node_names::NodeNames;
use faultline_scenario::words::{
    TextArgument, list, plain, say, say_if_known, span, truncate_middle, word,
};
use faultline_sim::{Bandwidth, MessageScope, Override, Party};

/// How many characters the list of the nodes on one side of a partition has at most. Of a longer
/// one the middle is left out.
const NODE_LIST_CHARS_MAX: usize = 120;

/// The id of a message, and its arguments.
type Sentence = (&'static str, Vec<(&'static str, TextArgument)>);

impl ScenarioRun {
    /// The input with this number as a sentence. A partition that only joins sides is a repair.
    pub(crate) fn input_text(&self, number: u32) -> Option<String> {
        Some(match self.joined_side(number as usize) {
            Some(side) => {
                say("input-heal-part", &[("nodes", node_list(self.names(), &side).into())])
            }
            None => {
                input_text(self.protocol.about, self.names(), &self.as_told(self.input(number)?))
            }
        })
    }

    /// An input as it is told. A data centre also holds spare nodes, which no sentence names.
    pub fn as_told(&self, mut input: Input) -> Input {
        if let Input::Override(Override::Latency(MessageScope::Groups(groups), _)) = &mut input {
            self.hide_spares(groups);
        }
        input
    }

    /// Takes the absent nodes out of each group that also has others.
    pub fn hide_spares(&self, groups: &mut [Vec<NodeId>]) {
        let absent = self.absent_at_end();
        for group in groups.iter_mut().filter(|it| it.iter().any(|node| !absent.contains(node))) {
            group.retain(|node| !absent.contains(node));
        }
    }

    /// The side that an input makes of several sides of a partition, if it changes nothing else.
    fn joined_side(&self, index: usize) -> Option<Vec<Party>> {
        use faultline_sim::Input::{Cut, Heal};
        let (last, earlier) = self.run.inputs().get(..=index)?.split_last()?;
        let Cut { groups: new } = &last.input else { return None };
        let before = earlier.iter().rfind(|it| matches!(it.input, Cut { .. } | Heal))?;
        let Cut { groups: old } = &before.input else { return None };
        let side = |sides: &[Vec<Party>], it: &Party| sides.iter().position(|all| all.contains(it));
        let is_whole = |all: &[Party], sides: &[Vec<Party>]| {
            all.windows(2).all(|pair| side(sides, &pair[0]) == side(sides, &pair[1]))
        };
        let mut joined = new.iter().filter(|all| !is_whole(all, old));
        let only = joined.next().filter(|_| joined.next().is_none())?;
        let has_newcomers = new.iter().flatten().any(|party| side(old, party).is_none());
        (!has_newcomers && old.iter().all(|all| is_whole(all, new))).then(|| only.clone())
    }
}

/// An input as a sentence.
pub fn input_text(about: &ProtocolInfo, names: &NodeNames, input: &Input) -> String {
    let node = |node: NodeId| ("node", names.node(node));
    let link = |from: NodeId, to: NodeId| vec![("from", names.node(from)), ("to", names.node(to))];
    let share = |ppm| vec![("percent", percent(ppm).into())];
    let time = |min, max| vec![("time", range(Span(min), Span(max)).into())];
    let (id, arguments): Sentence = match *input {
        Input::Crash { node: at } => ("input-crash", vec![node(at)]),
        Input::CrashSome { ppm } => ("input-crash-some", share(ppm)),
        Input::Restart { node: at } => ("input-restart", vec![node(at)]),
        Input::Pause { node: at } => ("input-pause", vec![node(at)]),
        Input::Resume { node: at } => ("input-resume", vec![node(at)]),
        Input::LoseDisk { node: at } => ("input-lose-disk", vec![node(at)]),
        Input::Damage { node: at, ref damage } => {
            ("input-damage", vec![node(at), ("change", damage_text(about, names, damage).into())])
        }
        Input::Clock { node: at, rate_ppm } => {
            ("input-clock", vec![node(at), ("rate", (rate_ppm / 10_000).into())])
        }
        // A script stops the timers, and fires this one when it is due, which is not early.
        Input::Fire { node: at, ref timer, .. } if timer == "work" => {
            ("input-fire-work", vec![node(at)])
        }
        Input::Fire { node: at, ref timer, .. } => {
            ("input-fire", vec![node(at), ("timer", word(&[about.id, "timer", timer]).into())])
        }
        Input::Request { node: at, .. } => ("input-request", vec![node(at)]),
        Input::Members { last } => ("input-members", vec![node(last)]),
        Input::Cut { ref groups } => cut_message(names, groups),
        Input::Heal => ("input-heal", Vec::new()),
        Input::CutLink { from, to, both: false } => ("input-cut-link", link(from, to)),
        Input::CutLink { from, to, both: true } => ("input-cut-link-both", link(from, to)),
        Input::HealLink { from, to, both: false } => ("input-heal-link", link(from, to)),
        Input::HealLink { from, to, both: true } => ("input-heal-link-both", link(from, to)),
        Input::Loss { ppm } => ("input-loss", share(ppm)),
        Input::Duplication { ppm } => ("input-duplication", share(ppm)),
        Input::Latency { min_us, max_us } => ("input-latency", time(min_us, max_us)),
        Input::Disk { min_us, max_us } => ("input-disk", time(min_us, max_us)),
        Input::Load { every: Some(it), .. } => ("input-load", vec![("time", span(it).into())]),
        Input::Load { every: None, .. } => ("input-load-off", Vec::new()),
        Input::Override(ref part) => override_message(names, part),
        Input::Bandwidth { ref scope, limit } => bandwidth_message(names, scope.as_ref(), limit),
        Input::Drop { message } => ("input-drop", link(message.from, message.to)),
        Input::Duplicate { message } => ("input-duplicate", link(message.from, message.to)),
        Input::Deliver { message } => ("input-deliver", link(message.from, message.to)),
        Input::Delay { message, by_us } => {
            let mut arguments = link(message.from, message.to);
            arguments.push(("by", span(Span(by_us)).into()));
            ("input-delay", arguments)
        }
        Input::Hold { on: true } => ("input-hold-on", Vec::new()),
        Input::Hold { on: false } => ("input-hold-off", Vec::new()),
        Input::StepByStep => ("input-step-by-step", Vec::new()),
        Input::Yield { .. } => ("input-yield", Vec::new()),
        Input::Timers { on: true } => ("input-timers-on", Vec::new()),
        Input::Timers { on: false } => ("input-timers-off", Vec::new()),
        Input::Partner { node: at, partner } => ("input-partner", link(at, partner)),
        Input::Ballot { node: at, ref number } => {
            ("input-ballot", vec![node(at), ("ballot", number.as_str().into())])
        }
    };
    say(id, &arguments)
}

/// What damage changes, as a clause.
pub fn damage_text(about: &ProtocolInfo, names: &NodeNames, damage: &Damage) -> String {
    let field = label(about, names, &damage.field, damage.about);
    let value = damage_value(about, names, damage);
    say("damage-change", &[("field", field.into()), ("value", value.into())])
}

/// The value that damage sets. A field may have words for it in its attribute `value`.
pub fn damage_value(about: &ProtocolInfo, names: &NodeNames, damage: &Damage) -> String {
    let value = match NodeId::parse(&damage.value) {
        Some(node) => names.of(node),
        None if damage.value.is_empty() => plain("damage-no-value"),
        None => faultline_scenario::words::data(&damage.value),
    };
    let id = [about.id, "field", &damage.field, "value"];
    say_if_known(&id, &[("value", value.as_str().into())]).unwrap_or(value)
}

fn bandwidth_message(
    names: &NodeNames,
    scope: Option<&MessageScope>,
    limit: Option<Bandwidth>,
) -> Sentence {
    let mut arguments = match scope {
        Some(scope) => scope_arguments(names, scope),
        None => vec![("scope", "all".into())],
    };
    let Some(limit) = limit else { return ("input-bandwidth-off", arguments) };
    arguments.extend([("kbps", limit.kbps.into()), ("queue", limit.queue.into())]);
    ("input-bandwidth", arguments)
}

/// What is done to a part of the network, or to one disk.
fn override_message(
    names: &NodeNames,
    setting: &Override,
) -> (&'static str, Vec<(&'static str, TextArgument)>) {
    let set = |times: &SpanRange| vec![("time", range(times.min, times.max).into())];
    let share = |ppm: &u32| vec![("percent", percent(*ppm).into())];
    let (id, value, about) = match setting {
        Override::Latency(scope, value) => (
            ["input-latency-part", "input-latency-off"],
            value.as_ref().map(set),
            scope_arguments(names, scope),
        ),
        Override::Loss(scope, value) => (
            ["input-loss-part", "input-loss-off"],
            value.as_ref().map(share),
            scope_arguments(names, scope),
        ),
        Override::Duplication(scope, value) => (
            ["input-duplication-part", "input-duplication-off"],
            value.as_ref().map(share),
            scope_arguments(names, scope),
        ),
        Override::Disk(node, value) => (
            ["input-disk-part", "input-disk-off"],
            value.as_ref().map(set),
            vec![("node", names.node(*node))],
        ),
    };
    let id = id[usize::from(value.is_none())];
    let mut arguments = value.unwrap_or_default();
    arguments.extend(about);
    (id, arguments)
}

/// The messages that a setting is for. The argument `scope` selects the sentence.
fn scope_arguments(names: &NodeNames, scope: &MessageScope) -> Vec<(&'static str, TextArgument)> {
    match scope {
        MessageScope::Node(node) => vec![("scope", "node".into()), ("node", names.node(*node))],
        MessageScope::Groups(groups) => {
            vec![("scope", "groups".into()), ("groups", groups_text(names, groups).into())]
        }
        MessageScope::Link { from, to, both } => vec![
            ("scope", if *both { "link-both" } else { "link" }.into()),
            ("from", names.node(*from)),
            ("to", names.node(*to)),
        ],
    }
}

/// The nodes of several groups.
pub(crate) fn groups_text(names: &NodeNames, groups: &[Vec<NodeId>]) -> String {
    let parties = |nodes: &[NodeId]| nodes.iter().copied().map(Party::Node).collect::<Vec<_>>();
    let groups: Vec<String> = groups.iter().map(|it| node_list(names, &parties(it))).collect();
    groups.join("; ")
}

/// A time, or the shortest and the longest one.
pub fn range(min: Span, max: Span) -> String {
    match min == max {
        true => span(min),
        false => say("word-range", &[("min", span(min).into()), ("max", span(max).into())]),
    }
}

/// Parts per million as a percentage.
pub fn percent(ppm: u32) -> String {
    match (ppm / 10_000, ppm % 10_000 / 1_000) {
        (whole, 0) => whole.to_string(),
        (whole, tenth) => format!("{whole}.{tenth}"),
    }
}

/// A partition. The nodes that it does not list form one more side.
fn cut_message(
    names: &NodeNames,
    groups: &[Vec<Party>],
) -> (&'static str, Vec<(&'static str, TextArgument)>) {
    let sides: Vec<String> = groups.iter().map(|group| node_list(names, group)).collect();
    let (id, arguments) = match &sides[..] {
        [one] => return ("input-cut-off", vec![("one", (&**one).into())]),
        [one, other] => ("input-cut", vec![("one", (&**one).into()), ("other", (&**other).into())]),
        _ => {
            let count = sides.len() as u64;
            ("input-cut-many", vec![("count", count.into()), ("sides", sides.join("; ").into())])
        }
    };
    let listed = groups.iter().flatten().filter(|party| matches!(party, Party::Node(_))).count();
    if listed < names.separable {
        return ("input-cut-with-rest", vec![("split", say(id, &arguments).into())]);
    }
    (id, arguments)
}

/// Nodes as a list: "n1, n2 and n3".
fn node_list(names: &NodeNames, parties: &[Party]) -> String {
    let name = |party: &Party| match *party {
        Party::Node(node) => names.of(node),
        Party::Client(client) => client.to_string(),
    };
    truncate_middle(list(&parties.iter().map(name).collect::<Vec<_>>()), NODE_LIST_CHARS_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_part_of_the_network_has_a_sentence_of_its_own() {
        let (from, to) = (NodeId(0), NodeId(1));
        for (scope, messages) in [
            (MessageScope::Node(from), "to and from n1"),
            (MessageScope::Groups(vec![vec![from], vec![to]]), "between the groups (n1; n2)"),
            (MessageScope::Link { from, to, both: false }, "from n1 to n2"),
            (MessageScope::Link { from, to, both: true }, "between n1 and n2"),
        ] {
            let setting = Override::Loss(scope, Some(50_000));
            let (id, arguments) = override_message(&NodeNames::default(), &setting);
            let sentence = format!("The network now loses 5 % of the messages {messages}.");
            assert_eq!(say(id, &arguments).replace('\u{a0}', " "), sentence);
        }
    }

    #[test]
    fn a_partition_names_the_nodes_on_each_side() {
        let told = |groups: &[&[u32]]| {
            let side = |side: &&[u32]| side.iter().copied().map(NodeId).map(Party::Node).collect();
            let (id, arguments) =
                cut_message(&NodeNames::default(), &groups.iter().map(side).collect::<Vec<_>>());
            say(id, &arguments)
        };
        for (groups, sentence) in [
            (
                &[&[0_u32, 2, 4][..]][..],
                ": n1, n3 and n5 on one side, all other nodes on the other.",
            ),
            (&[&[0], &[1, 2]], ": n1 on one side, n2 and n3 on the other."),
            (&[&[0, 1], &[2], &[3]], " into 3 parts: n1 and n2; n3; n4."),
        ] {
            let sentence = format!("The network splits{sentence}");
            assert_eq!(told(groups), sentence);
        }
    }
}
