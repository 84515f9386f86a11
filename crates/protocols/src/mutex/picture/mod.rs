//! The pictures: the turns along the time, or the servers with who waits for whom, beside a table
//! of their permissions or their queues.

mod cards;
mod coin;
mod tables;
mod token;
mod turns;

use super::config::{Algorithm, COORDINATOR};
use super::protocol_info::note;
use super::{Config, Mutex, Node, OwnRequest, Timestamp};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Figure, FigurePlace, Illustrated, Illustration, Phrase, Region, Structure, Tint, Trace,
};

/// Among more nodes than these, the arrows of all messages could not be told apart on lanes, and
/// cards have no space for rows.
const FEW: u32 = 5;
/// Among up to so many nodes that all ask one another, the links are drawn.
const MESH_MAX: u32 = 8;
/// The colour of the token.
const TOKEN: Tint = Tint::Hue(0);
/// How many quorums are drawn as areas.
const QUORUMS_MAX: usize = 3;
/// With so many messages at a node, the past may not have all of them.
const COUNTED_MAX: usize = 500;
/// The places around a coordinator in the middle.
const STAR: [[u8; 2]; 7] = [[2, 1], [3, 0], [4, 1], [3, 2], [1, 2], [0, 1], [1, 0]];
/// The places at which the quorums of n2, n3 and n4 are three triangles that touch.
const TRIANGLES: [[u8; 2]; 7] = [[4, 0], [2, 0], [1, 1], [2, 2], [3, 1], [0, 2], [4, 2]];

#[derive(Clone, Copy, PartialEq, Eq)]
enum View {
    Timeline,
    Ring,
    /// The ring alone, with what has become of the copies of the token.
    Copies,
    Permissions,
    Queues,
    Waiting,
}

impl View {
    fn of(config: &Config, focus: &str) -> Self {
        match focus {
            "timeline" | "pair" | "neighbours" => Self::Timeline,
            "copies" | "coin" if config.algorithm == Algorithm::TokenRing => Self::Copies,
            _ if config.algorithm == Algorithm::TokenRing => Self::Ring,
            "permissions" => Self::Permissions,
            "queues" => Self::Queues,
            "waiting" | "quorums" => Self::Waiting,
            _ if config.algorithm == Algorithm::Maekawa || config.nodes > FEW => Self::Waiting,
            _ => Self::Timeline,
        }
    }
}

pub(super) fn illustrate(moment: &Illustrated<'_, Mutex>) -> Illustration {
    let (config, view) = (moment.config, View::of(moment.config, moment.focus));
    let mut picture = Illustration::default();
    picture.has_quiet_clients = true;
    picture.has_much_traffic = view != View::Timeline;
    picture.cards.extend(moment.nodes().map(|it| cards::card(moment, view, (it.0.id, it.1, it.2))));
    picture.traces = Some(match config.algorithm == Algorithm::TokenRing {
        true => token::ring(moment, view == View::Copies),
        false => traces(moment),
    });
    if view == View::Waiting && config.nodes > FEW {
        cards::describe_idle(&mut picture.cards, moment);
    }
    (picture.figure, picture.figure_place) = match view {
        View::Timeline => (Some(Figure::Lanes(turns::lanes(moment))), FigurePlace::Alone),
        View::Ring => (
            Some(Figure::Lanes(token::beside_ring(turns::lanes(moment), moment))),
            FigurePlace::Right(50),
        ),
        View::Permissions => {
            let is_one_row = config.algorithm == Algorithm::Coordinator;
            let place = if is_one_row { FigurePlace::Below(31) } else { FigurePlace::Right(45) };
            (Some(Figure::Grid(tables::permissions(moment))), place)
        }
        View::Queues => (Some(Figure::Grid(tables::queues(moment))), FigurePlace::Right(42)),
        View::Copies if moment.focus == "coin" && moment.members.len() == coin::CORNERS.len() => {
            (Some(Figure::Tree(coin::board(moment, &picture.cards))), FigurePlace::Alone)
        }
        View::Waiting | View::Copies => (None, FigurePlace::Beside),
    };
    picture.stage_needed = match (view, config.nodes) {
        (View::Waiting, ..=3) => Some([620, 370]),
        (View::Waiting | View::Copies, ..=4) => Some([660, 400]),
        (View::Waiting, ..=7) if config.algorithm != Algorithm::Maekawa => Some([700, 420]),
        (View::Timeline | View::Queues | View::Permissions, ..=4) => Some([740, 440]),
        (_, ..=7) => Some([800, 480]),
        _ => None,
    };
    if moment.focus == "quorums" && view == View::Waiting {
        for card in &mut picture.cards {
            (card.rows, card.chip) = (Vec::new(), None);
        }
        picture.stage_needed = (config.nodes <= 7).then_some([720, 430]);
    }
    if view == View::Permissions || (view == View::Waiting && config.nodes > 3) {
        picture.tally = Some((messages(moment), Tint::Plain));
        if config.algorithm == Algorithm::Maekawa && config.nodes as usize == TRIANGLES.len() {
            picture.structure = Structure::Places(TRIANGLES.into());
            picture.regions = quorums(moment);
        }
    }
    if config.algorithm == Algorithm::Coordinator && moment.members.len() == STAR.len() {
        picture.structure = Structure::Places(STAR.into());
    }
    picture
}

/// The quorum of the server inside, or else those of the open requests, or of the latest ones.
fn quorums(moment: &Illustrated<'_, Mutex>) -> Vec<Region> {
    let is_taken = requests(moment).any(|own| own.inside);
    let shown = requests(moment).filter(|own| own.inside || !is_taken);
    let mut askers: Vec<NodeId> = shown.map(|own| own.at.node).collect();
    if askers.is_empty() {
        askers = tables::latest_askers(moment);
    }
    // In the same order as before, so that each area keeps its size.
    askers.truncate(QUORUMS_MAX);
    askers.sort_unstable();
    let area = |node: NodeId| {
        let name = Phrase::new("quorum-of").with("node", node);
        Region::new(name, moment.config.permitters(node), tint(node)).tight()
    };
    askers.into_iter().map(area).collect()
}

/// The colour of a node's requests.
fn tint(node: NodeId) -> Tint {
    // The fifth hue is grey, so it comes last.
    Tint::Hue(match node.0 {
        4 => 5,
        5 => 4,
        other => other.into(),
    })
}

fn names(nodes: impl IntoIterator<Item = NodeId>) -> Phrase {
    Phrase::list(nodes.into_iter().map(Phrase::of))
}

/// The requests that a node keeps, the next one first, and whether it has granted them.
fn queue(config: &Config, node: Option<&Node>) -> Vec<(Timestamp, bool)> {
    let Some(node) = node else { return Vec::new() };
    let mut waiting = node.waiting.clone();
    if config.algorithm == Algorithm::Lamport {
        waiting = node.known_requests().collect();
        waiting.sort_unstable();
    }
    let granted = node.durable.granted.map(|grant| (grant.request, true));
    granted.into_iter().chain(waiting.into_iter().map(|request| (request, false))).collect()
}

fn requests<'a>(moment: &Illustrated<'a, Mutex>) -> impl Iterator<Item = &'a OwnRequest> {
    moment.nodes().filter_map(|it| it.1?.own.as_ref())
}

/// The node because of which a permitter does not let a request in.
fn blocker(moment: &Illustrated<'_, Mutex>, own: &OwnRequest, permitter: NodeId) -> Option<NodeId> {
    let node = moment.storages[permitter.index()].node.as_ref()?;
    let holder = node.durable.granted.map(|grant| grant.request.node);
    let is_maekawa = moment.config.algorithm == Algorithm::Maekawa;
    node.waiting.contains(&own.at).then_some(holder.filter(|_| is_maekawa).unwrap_or(permitter))
}

/// Whether a request waits for this node, which is down, and has done so for longer than a message
/// takes.
fn is_stuck(moment: &Illustrated<'_, Mutex>, own: &OwnRequest, permitter: NodeId) -> bool {
    let is_old = || {
        let asks = moment.past.notes(&[note::ASKS, note::REQUESTS]);
        let asked = asks.iter().rfind(|it| it.1 == own.at.node);
        asked.is_none_or(|it| moment.now.since(it.0).0 >= moment.config.retry.0 / 10)
    };
    moment.storages[permitter.index()].node.is_none() && is_old()
}

/// The link of a server to the coordinator. While none wants to enter, it counts their messages.
fn spoke(moment: &Illustrated<'_, Mutex>, server: NodeId) -> Trace {
    let mut line = Trace::line(server, COORDINATOR);
    if moment.storages[COORDINATOR.index()].node.is_none() {
        return line.weak();
    } else if requests(moment).next().is_some() || moment.config.nodes > MESH_MAX {
        return line;
    }
    let (there, back) = (moment.past.arrivals(COORDINATOR), moment.past.arrivals(server));
    let count = there.iter().filter(|it| it.from == server).count() + back.len();
    if count > 0 && there.len() < COUNTED_MAX {
        line.tint = tint(server);
        line.words = Some(Phrase::new("on-link").with("count", count as u64));
    }
    line
}

/// Who waits for whom, and the links along which servers ask.
fn traces(moment: &Illustrated<'_, Mutex>) -> Vec<Trace> {
    let (config, mut traces) = (moment.config, Vec::<Trace>::new());
    let ids = || moment.members.iter().map(|member| member.id);

    let joins = |traces: &[Trace], ends| traces.iter().any(|it| (it.from, it.to) == ends);
    for own in requests(moment) {
        let from = own.at.node;
        for permitter in own.missing(config) {
            let is_down = is_stuck(moment, own, permitter);
            let Some(to) = blocker(moment, own, permitter).or(is_down.then_some(permitter)) else {
                continue;
            };
            // The way to the holder of a grant leads through the node that has given it.
            for (from, to, id) in [(from, permitter, "waits-for"), (permitter, to, "granted-to")] {
                if from != to && !joins(&traces, (from, to)) {
                    traces.push(Trace::arrow(from, to, Tint::Warning).saying(Phrase::new(id)));
                }
            }
        }
    }
    let is_mesh = config.algorithm == Algorithm::RicartAgrawala
        && config.nodes > FEW
        && config.nodes <= MESH_MAX;
    let is_blocked =
        |own: &&OwnRequest| own.missing(config).iter().any(|it| is_stuck(moment, own, *it));
    if let Some(own) = requests(moment).find(is_blocked).filter(|_| is_mesh) {
        // The consents that do not suffice take the place of the links.
        let others = own.permissions.iter().filter(|it| **it != own.at.node);
        let consent = |from: &NodeId| Trace::arrow(*from, own.at.node, Tint::Good);
        traces.extend(others.map(|it| consent(it).saying(Phrase::new("has-agreed"))));
        return traces;
    }
    for from in ids() {
        let is_link = |to: &NodeId| {
            is_mesh || (config.algorithm, *to) == (Algorithm::Coordinator, COORDINATOR)
        };
        for to in ids().filter(|to| *to < from).filter(is_link) {
            if !joins(&traces, (from, to)) && !joins(&traces, (to, from)) {
                traces.insert(
                    0,
                    if is_mesh { Trace::line(from, to).weak() } else { spoke(moment, from) },
                );
            }
        }
    }
    traces
}

/// How many turns have begun, and how many messages have arrived from other nodes.
fn messages(moment: &Illustrated<'_, Mutex>) -> Phrase {
    let (mut count, mut id) = (0, "messages");
    for member in moment.members {
        let arrivals = moment.past.arrivals(member.id);
        count += arrivals.iter().filter(|it| it.from != member.id).count() as u64;
        if arrivals.len() >= COUNTED_MAX {
            id = "many-messages";
        }
    }
    let turns = moment.past.notes(&[note::ENTERS]).len() as u64;
    Phrase::new(id).with("count", count).with("turns", turns)
}
