//! The views: who is sending to whom, who has which pieces, and what becomes of a single piece.

mod graph;
mod check;
mod copies;
mod endgame;
mod pieces;
mod spread;
mod swarm;
mod trades;
mod traffic;

use crate::bittorrent::config::FIRST_SEED;
use crate::bittorrent::protocol_info::note;
use crate::bittorrent::{BitTorrent, Disk};
use crate::shared::presentation::picture_parts::{disc, key_of_discs, show};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Density, Figure, FigurePlace, Illustrated, Illustration, Phrase, Tint, Trail, Tree,
};
use faultline_kernel::{Choice, NodeId, Time};

type Moment<'a> = Illustrated<'a, BitTorrent>;

/// Up to so many peers and pieces, each peer has a cell for each piece.
const GRID_MAX: u32 = 10;
/// Up to so many leechers are magnified.
const MAGNIFIED_MAX: u32 = 19;
/// The colours of what the first seed has sent, and of all other pieces.
const FROM_SEED: Tint = Tint::Hue(2);
const FROM_OTHERS: Tint = Tint::Good;

/// What the picture shows.
#[derive(Clone, Copy, Choice)]
pub(crate) enum View {
    /// The pieces that each peer has, and who is sending to whom.
    Graph,
    /// Who is sending to whom, and who has which piece from whom.
    Swarm,
    /// How rare each piece is.
    Copies,
    /// The trades of one leecher, and those of a free rider.
    Trades,
    /// The wait of one peer for one piece.
    Endgame,
    /// The check of a piece against its hash.
    Check,
}

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let fits_grid = (moment.config.leechers + 1).max(moment.config.pieces) <= GRID_MAX;
    match moment.view() {
        View::Graph => traffic::with_traffic(graph::picture(moment)),
        View::Swarm | View::Copies if !fits_grid => spread::illustrate(moment),
        View::Swarm => swarm::illustrate(moment),
        View::Copies => copies::illustrate(moment),
        View::Trades => trades::illustrate(moment),
        View::Endgame => board_alone(moment, endgame::board(moment)),
        View::Check => board_alone(moment, check::board(moment)),
    }
}

/// The graph with these arrows, beside a figure. `look` gives the peers that stand out in the view
/// another look.
fn ring(
    moment: &Moment<'_>,
    look: impl Fn(NodeId) -> Option<Card>,
    mut arrows: Vec<Trail>,
    figure: Figure,
) -> Illustration {
    let mut picture = graph::nodes(moment);
    // A table has the pieces, and in a large swarm the discs are about a single one.
    let has_rings = matches!(moment.view(), View::Trades);
    for (card, peer) in picture.cards.iter_mut().zip(moment.node_ids()) {
        if let Some(look) = look(peer) {
            (card.status, card.tint, card.is_filled) = (look.status, look.tint, look.is_filled);
        }
        if !has_rings {
            card.rows.clear();
        }
    }
    if let Some(graph) = &mut picture.graph {
        graph.key = key_of_discs(&picture.cards);
        graph.ring.take_if(|_| !has_rings);
    }
    // The legend shows the first one.
    arrows.sort_by_key(|arrow| arrow.tint != FROM_OTHERS);
    picture.trails = Some(arrows);
    show(&mut picture, figure, FigurePlace::Right(46));
    picture.density = (moment.config.leechers <= MAGNIFIED_MAX).then_some(Density::Dense);
    picture
}

fn board_alone(moment: &Moment<'_>, board: Tree) -> Illustration {
    let mut picture = graph::nodes(moment);
    show(&mut picture, Figure::Tree(board), FigurePlace::Alone);
    picture.trails = Some(Vec::new());
    picture.density = Some(Density::Medium);
    picture
}

fn peer_disc(status: &'static str, tint: Tint, is_filled: bool) -> Card {
    disc(Phrase::new(status).with("seed", FIRST_SEED), tint, is_filled)
}

fn tint_from(sender: NodeId) -> Tint {
    if sender == FIRST_SEED { FROM_SEED } else { FROM_OTHERS }
}

fn leechers(moment: &Moment<'_>) -> Vec<NodeId> {
    moment.node_ids().into_iter().filter(|peer| *peer != FIRST_SEED).collect()
}

/// The pieces of a peer, from its disk while it is down.
fn file<'a>(moment: &Moment<'a>, peer: NodeId) -> &'a Disk {
    moment.memory(peer).map_or(&moment.storages[peer.index()].disk, |node| &node.file)
}

fn has_file(moment: &Moment<'_>, peer: NodeId) -> bool {
    file(moment, peer).pieces.len() >= moment.config.pieces as usize
}

fn all_have_file(moment: &Moment<'_>) -> bool {
    moment.members.iter().all(|peer| has_file(moment, peer.id))
}

/// A piece that one peer sends to another, or should send.
#[derive(Clone, Copy)]
struct Transfer {
    from: NodeId,
    to: NodeId,
    piece: u32,
}

impl Transfer {
    fn arrow(self, words: &'static str, tint: Tint) -> Trail {
        Trail::arrow(self.from, self.to, tint).saying(Phrase::new(words).with("piece", self.piece))
    }
}

/// The piece that each peer is sending.
fn under_way(moment: &Moment<'_>) -> impl Iterator<Item = Transfer> {
    moment.nodes().filter_map(|(peer, node, _)| {
        let &(to, piece) = node?.uploads.front()?;
        Some(Transfer { from: peer.id, to, piece })
    })
}

/// The pieces that were asked for long ago of a running peer that is not sending them.
fn overdue(moment: &Moment<'_>) -> Vec<Transfer> {
    let mut all = Vec::new();
    for to in moment.node_ids() {
        for (&from, peer) in moment.memory(to).into_iter().flat_map(|node| &node.peers) {
            let Some((piece, since)) = peer.asked else { continue };
            let is_late = moment.clocks[to.index()].since(since).0 > moment.config.patience().0 / 2;
            let is_unsent =
                moment.memory(from).is_some_and(|it| !it.uploads.contains(&(to, piece)));
            if is_late && is_unsent && !file(moment, to).pieces.contains(&piece) {
                all.push(Transfer { from, to, piece });
            }
        }
    }
    all
}

/// How many pieces these peers have had together. Only the latest notes are known, so the curve is
/// counted back from the present.
fn held(moment: &Moment<'_>, peers: &[NodeId]) -> Vec<(Time, u64)> {
    let present: u64 = peers.iter().map(|peer| file(moment, *peer).pieces.len() as u64).sum();
    let arrivals = moment.notes(&[note::HAS_PIECE]).into_iter().rev();
    let times = arrivals.filter(|got| peers.contains(&got.node)).map(|got| got.time);
    let mut points: Vec<_> = times.chain([Time::ZERO]).zip((0..=present).rev()).collect();
    points.reverse();
    points
}
