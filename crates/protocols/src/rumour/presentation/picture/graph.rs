//! The graph, from which every view starts: which sites know the rumour, who told them, and how
//! near each is to losing interest.

use super::super::spare::absent_nodes;
use super::rounds::Rounds;
use super::{Moment, past};
use crate::rumour::protocol_info::note;
use crate::rumour::{Disk, Node, State};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::MessageView;
use faultline_kernel::illustration::{
    Bars, Card, Cell, Content, Graph, Illustration, Noted, Phrase, Row, SideCount, Tint, Token,
    TokenReader, Trail,
};

/// With more rounds than these, a column stands for several.
const COLUMNS_MAX: u64 = 12;

/// The sites beside how many knew the rumour after each round.
pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let mut picture = nodes(moment);
    if let Some(graph) = &mut picture.graph {
        graph.columns = Some(rounds(moment));
    }
    picture
}

/// The sites, with a quiet arrow to each from the one that told it.
pub(super) fn nodes(moment: &Moment<'_>) -> Illustration {
    let graph = Graph {
        key: [State::Susceptible, State::Infective, State::Removed].map(look).into(),
        ring: (!moment.config.coin && moment.config.k > 1).then(|| {
            let id =
                if moment.config.blind { "stops-after-rounds" } else { "stops-after-contacts" };
            Phrase::new(id).with("count", moment.config.k)
        }),
        count: SideCount::Nodes(knowing(moment)),
        ..Graph::default()
    };

    let mut picture = Illustration {
        cards: moment.nodes().map(|(_, node, disk)| card(moment, node, disk)).collect(),
        ..Illustration::default()
    };
    for site in absent_nodes(moment) {
        picture.cards[site.index()].is_absent = true;
    }
    let told = |noted: &Noted| Some(Trail::arrow(noted.node_id("from")?, noted.node, Tint::Quiet));
    picture.trails = Some(hearings(moment).iter().filter_map(told).collect());
    picture.tokens = Some(TokenReader(token));
    picture.has_quiet_clients = true;
    picture.graph = Some(graph);
    picture
}

/// The rumour has the colour of the sites that spread it.
fn token(kind: &str, _: &MessageView, _: &Card) -> Option<Token> {
    let rumour = || Token::carrying([Cell::new(Phrase::default(), Tint::Good, true)]);
    matches!(kind, "push" | "tell").then(rumour)
}

/// For each member, whether it takes part and knows the rumour.
fn knowing(moment: &Moment<'_>) -> Vec<bool> {
    let mut knows: Vec<bool> = moment.members.iter().map(|it| past::knows(moment, it.id)).collect();
    for site in absent_nodes(moment) {
        knows[site.index()] = false;
    }
    knows
}

/// The notes with which sites have heard the rumour. Of a site that has forgotten it, only the
/// time counts at which it heard it again.
fn hearings(moment: &Moment<'_>) -> Vec<Noted> {
    let mut is_uncounted = knowing(moment);
    let mut heard = moment.notes(&[note::BEGINS, note::LEARNS]);
    heard.reverse();
    heard.retain(|noted| core::mem::take(&mut is_uncounted[noted.node.index()]));
    heard.reverse();
    heard
}

/// The colour of a state, and its name.
fn look(state: State) -> Cell {
    match state {
        State::Susceptible => Cell::new(Phrase::new("role-susceptible"), Tint::Quiet, false),
        State::Infective => Cell::new(Phrase::new("role-infective"), Tint::Good, true),
        State::Removed => Cell::new(Phrase::new("role-removed"), Tint::Quiet, true),
    }
}

fn card(moment: &Moment<'_>, node: Option<&Node>, disk: &Disk) -> Card {
    let mut card = Card::default();
    let Some(node) = node else {
        let heard = Phrase::new(if disk.knows { "had-heard" } else { "had-not-heard" });
        card.rows = vec![Row::disk("is-down", Content::plain(heard)).showing(&["knows"]).detail()];
        return card;
    };
    let Cell { text, tint, filled, .. } = look(node.state());
    (card.status, card.tint, card.is_filled) = (Some(text), Some(tint), filled);
    if node.is_infective() && !moment.config.coin {
        let (count, limit) = (node.unnecessary_contacts(), moment.config.k);
        let label = if moment.config.blind { "rounds-spread" } else { "wasted-contacts" };
        let counter =
            Row::memory(label, Content::Meter(count.min(limit).into(), limit.into(), Tint::Plain));
        card.rows = vec![counter.showing(&["useless"]).detail()];
    }
    card
}

/// How many of the sites knew the rumour after each round. Some have had it on their disks from
/// the start.
fn rounds(moment: &Moment<'_>) -> Bars {
    let heard = hearings(moment);
    let from_start = knowing(moment).into_iter().filter(|knows| *knows).count() - heard.len();
    let rounds = Rounds::of(moment);
    let last_news = heard.last().map(|noted| noted.time);
    let mut last = rounds.last_shown(last_news);
    // A round that has brought no news yet has no result while the rumour is on its way.
    if past::is_on_its_way(moment) && last_news.is_some_and(|time| rounds.at(time) < last) {
        last -= 1;
    }
    let step = last / COLUMNS_MAX + 1;
    let column = |index: u64| {
        let round = (index * step).min(last);
        let count = from_start + heard.partition_point(|noted| rounds.at(noted.time) <= round);
        (Phrase::of(round), count as u64, Tint::Good)
    };
    let columns = (0..=last.div_ceil(step)).map(column).collect();
    let mut bars = Bars::new(Phrase::new("known-by-round"), columns);
    bars.step = step;
    bars.axis_min = (moment.members.len() - absent_nodes(moment).len()) as u64;
    bars
}
