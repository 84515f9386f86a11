//! The pictures that earlier releases had, and the views that show the same today.

use faultline_kernel::NodeId;

const TABLE: &str = include_str!("former_focuses.txt");

/// The view that stands for a former focus of a protocol, and the nodes that it was about.
pub fn view_of(protocol: &str, focus: &str) -> Option<(&'static str, Vec<NodeId>)> {
    // The usual view is the most common, and was never renamed.
    if focus.is_empty() {
        return None;
    }
    if focus == GRAPH {
        return Some(("", Vec::new()));
    }
    TABLE.lines().find_map(|line| {
        let mut words = line.strip_prefix(protocol)?.strip_prefix(' ')?.split(' ');
        (words.next()? == focus).then_some(())?;
        let view = words.next()?;
        Some((if view == GRAPH { "" } else { view }, words.filter_map(NodeId::parse).collect()))
    })
}

/// The usual views of commit 0e33d49c. The usual view of every protocol is now the graph.
const FORMER_USUAL_VIEWS: [(&str, &str); 39] = [
    ("antientropy", "sites"),
    ("balancer", "overview"),
    ("bittorrent", "swarm"),
    ("blockchain", "network"),
    ("broadcast", "overview"),
    ("byzantine", "overview"),
    ("cache", "readers"),
    ("chain", "overview"),
    ("clocks", "posts"),
    ("code", "cards"),
    ("commit", "overview"),
    ("crdt", "parts"),
    ("detector", "overview"),
    ("dht", "ring"),
    ("dns", "lookup"),
    ("echo", "overview"),
    ("election", "overview"),
    ("fastpaxos", "rounds"),
    ("generals", "timeline"),
    ("globalsnapshot", "markers"),
    ("leaderless", "quorums"),
    ("locks", "tokens"),
    ("mail", "queues"),
    ("mapreduce", "data"),
    ("multicast", "deliveries"),
    ("multipaxos", "logs"),
    ("mutex", "overview"),
    ("partitioning", "keys"),
    ("paxos", "ballots"),
    ("pbft", "timeline"),
    ("primarybackup", "overview"),
    ("pubsub", "overview"),
    ("queue", "overview"),
    ("raft", "overview"),
    ("rpc", "overview"),
    ("rumour", "spread"),
    ("shop", "overview"),
    ("supervision", "overview"),
    ("swim", "lists"),
];
/// How a story asks for the graph.
const GRAPH: &str = "graph";

/// The view that a story means by a focus. Without a focus, its steps were written for the former
/// usual view, and point at things that only this view has.
pub fn read_in_story<'a>(protocol: &str, focus: &'a str) -> &'a str {
    match (FORMER_USUAL_VIEWS.iter().find(|(id, _)| *id == protocol), focus) {
        (Some((_, former)), "") => former,
        (_, GRAPH) => "",
        _ => focus,
    }
}

/// The focus with which a story asks for a view.
pub(crate) fn written_in_story<'a>(protocol: &str, view: &'a str) -> &'a str {
    let had_another = FORMER_USUAL_VIEWS.iter().any(|(id, _)| *id == protocol);
    if view.is_empty() && had_another { GRAPH } else { view }
}
