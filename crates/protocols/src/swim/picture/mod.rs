//! The pictures: who waits in vain for whom, and what each member believes of the others.

mod belief;
mod news;
mod probes;
mod timeline;

use super::lifeguard::suspicion_time;
use super::node_state::Suspicion;
use super::protocol_info::note;
use super::{Config, Node, Opinion, State, Swim};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Card, Cell, Column, Content, Figure, FigurePlace, Grid, Illustrated, Illustration,
    Phrase, Region, Row, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, NodeSpec, Span, Time};

/// Up to this size every member has a column; in a larger group only those in doubt.
const COLUMNS_MAX: usize = 6;
/// Up to this size every member has a row; of a larger group the opinions are counted.
const ROWS_MAX: usize = 18;
/// Up to this size every member has a lane.
const LANES_MAX: usize = 12;

pub(super) fn illustrate(moment: &Illustrated<'_, Swim>) -> Illustration {
    let size = moment.members.len();
    let mut picture = Illustration::default();
    picture.structure = Structure::Ring;
    picture.discs = size > COLUMNS_MAX;
    let cards = moment.nodes().zip(moment.clocks);
    let cards = cards.map(|((it, node, _), clock)| card(moment.config, it.id, node, *clock));
    picture.cards = cards.collect();
    let unanswered = moment.nodes().filter_map(|(member, node, _)| {
        let probe = node?.probe.as_ref().filter(|probe| probe.asked.is_some())?;
        let arrow = Trace::arrow(member.id, probe.target, Tint::Warning).weak();
        Some(arrow.saying(Phrase::new("no-ack")))
    });
    picture.traces = Some(unanswered.collect());
    match moment.focus {
        "timeline" if size <= LANES_MAX => with_lanes(moment, &mut picture, &[4, 0, 3, 1, 2], None),
        "n1-n2" => belief::show(moment, [NodeId(0), NodeId(1)], &mut picture),
        "n1-n3" => with_lanes(moment, &mut picture, &[0, 3, 2], Some([0, 2])),
        "first-four" => with_lanes(moment, &mut picture, &[1, 0, 2, 3], Some([0, 2])),
        "n3-n4" => with_lanes(moment, &mut picture, &[0, 3, 2], Some([2, 3])),
        "limit" if size > 3 => belief::show(moment, [NodeId(2), NodeId(3)], &mut picture),
        "n3-n5" => with_lanes(moment, &mut picture, &[4, 3, 2], Some([3, 2])),
        "probes" => {
            (picture.discs, picture.stage_needed) = (true, Some([620, 370]));
            (picture.cards, picture.traces) = (probes::discs(moment), Some(Vec::new()));
        }
        "news" => {
            let (arrows, chart) = news::of(moment);
            (picture.traces, picture.figure) = (Some(arrows), Some(Figure::Chart(chart)));
            picture.figure_place = FigurePlace::Below(36);
            picture.cards = news::discs(moment);
            picture.discs = true;
        }
        "lists" if size <= ROWS_MAX => {
            picture.figure = Some(Figure::Grid(lists(moment)));
            (picture.figure_place, picture.stage_needed) =
                (FigurePlace::Right(50), Some([820, 480]));
            (picture.traces, picture.regions) = (Some(Vec::new()), groups(moment));
            (picture.discs, picture.has_quiet_clients) = (true, true);
            picture.cards = moment.nodes().map(|(it, node, _)| disc(it.id, node)).collect();
        }
        _ => {
            picture.figure = Some(match size {
                ..=ROWS_MAX => Figure::Grid(beliefs(moment)),
                _ => Figure::Bars(counted_beliefs(moment)),
            });
        }
    }
    picture.has_much_traffic |= matches!(moment.focus, "probes" | "news" | "lists");
    picture
}

/// Lanes as the whole stage: for those of these members that there are, and in the general timeline
/// for all further ones. Any other is about a `pair`: an accuser and its suspect.
fn with_lanes(
    moment: &Illustrated<'_, Swim>,
    picture: &mut Illustration,
    order: &[usize],
    pair: Option<[u32; 2]>,
) {
    let is_general = moment.focus == "timeline";
    let further = (order.len()..moment.members.len()).filter(|_| is_general);
    let all = further.chain(order.iter().copied());
    let members: Vec<NodeId> = all.filter_map(|it| Some(moment.members.get(it)?.id)).collect();
    let pair = pair.map(|it| it.map(NodeId)).filter(|it| it.iter().all(|it| members.contains(it)));
    let subject = pair.map(|it| it[1]);
    for ((member, node, _), card) in moment.nodes().zip(&mut picture.cards) {
        let own = node.map(|node| Content::plain(incarnation(node.opinion(member.id))));
        card.rows.clear();
        if subject == Some(member.id) && moment.focus == "n3-n4" {
            card.rows.push(Row::memory("incarnation", own.unwrap_or_default()));
        } else {
            card.chip = None;
        }
        let is_removed = |it: &&NodeId| {
            subject.is_none_or(|subject| subject == **it)
                && node.is_some_and(|node| node.opinion(**it).state() == State::Faulty)
        };
        let removed = members.iter().find(is_removed);
        card.status = Some(
            removed
                .map_or(Phrase::new("runs"), |it| Phrase::new("has-removed").with("member", *it)),
        );
        (card.is_filled, card.tint) = (false, Some(Tint::Plain));
    }
    let needed = if members.len() > 3 { [860, 490] } else { [780, 440] };
    picture.figure = Some(Figure::Lanes(timeline::lanes(moment, &members, pair)));
    (picture.figure_place, picture.stage_needed) = (FigurePlace::Alone, Some(needed));
}

/// An area around the members that have one another on their lists, directly or through others.
fn groups(moment: &Illustrated<'_, Swim>) -> Vec<Region> {
    let lists = |one: NodeId, other| {
        let node = moment.storages[one.index()].node.as_ref();
        node.is_some_and(|node| node.is_member(one) && node.is_member(other))
    };
    let mut groups: Vec<Vec<NodeId>> = Vec::new();
    for member in moment.members.iter().map(|it| it.id) {
        let is_linked =
            |group: &Vec<NodeId>| group.iter().any(|it| lists(*it, member) && lists(member, *it));
        let (linked, others): (Vec<_>, _) = groups.into_iter().partition(is_linked);
        groups = others;
        groups.push(linked.into_iter().flatten().chain([member]).collect());
    }
    groups.retain(|group| group.len() > 1);
    let name = Phrase::new(if groups.len() == 1 { "group" } else { "one-of-groups" });
    groups.into_iter().map(|group| Region::new(name.clone(), group, Tint::Good).tight()).collect()
}

/// A process outside the group is pale. A member has the look of its role.
fn disc(me: NodeId, node: Option<&Node>) -> Card {
    let mut card = Card::default();
    if node.is_some_and(|node| !node.is_member(me)) {
        (card.status, card.tint) = (Some(Phrase::new("outsider")), Some(Tint::Quiet));
    }
    card
}

fn card(config: &Config, me: NodeId, node: Option<&Node>, clock: Time) -> Card {
    let mut card = Card::new(Sign::SERVER, None);
    let own = node.map(|node| node.opinion(me)).filter(|own| own.is_member());
    if config.lifeguard {
        let factor = |node: &Node| Phrase::new("factor").with("factor", node.health_multiplier + 1);
        let factor = node.map(|node| Content::plain(factor(node)));
        card.rows.push(Row::memory("timeouts", factor.unwrap_or_default()));
    }
    let incarnation = own.map(|own| Content::plain(incarnation(own)));
    card.rows.push(Row::memory("incarnation", incarnation.unwrap_or_default()));
    card.is_filled = node.is_some_and(|node| !node.suspicions.is_empty());
    card.rows.push(match node.and_then(|node| Some((node, node.suspicions.first()?))) {
        Some((node, first)) => time_left(config, node, first, clock),
        None => Row::blank(),
    });
    let generation = own.map(|own| own.generation).filter(|generation| *generation > 1);
    card.chip = generation.map(|it| (Phrase::new("generation").with("number", it), Tint::Hue(2)));
    card.status = node.and_then(status);
    card.tint = own.is_none().then_some(Tint::Quiet);
    card
}

/// How long a suspicion may last, and below that how much of this time is left.
fn time_left(config: &Config, node: &Node, suspicion: &Suspicion, clock: Time) -> Row {
    let whole = suspicion_time(suspicion, node, config).0;
    let words = Content::plain(Phrase::of(Span::millis(whole / 1_000)));
    let left = whole.saturating_sub(clock.since(suspicion.since).0);
    Row::memory("time-to-refute", words).with_bar(left, whole)
}

fn status(node: &Node) -> Option<Phrase> {
    let suspects = Phrase::list(node.suspicions.iter().take(2).map(|it| Phrase::of(it.about)));
    match node.suspicions.len() as u64 {
        0 => node.probe.as_ref().map(|probe| Phrase::new("probes").with("target", probe.target)),
        1 | 2 => Some(Phrase::new("suspects").with_phrase("members", suspects)),
        count => Some(Phrase::new("suspects-many").with("count", count)),
    }
}

fn incarnation(opinion: Opinion) -> Phrase {
    Phrase::new("number").with("number", opinion.incarnation())
}

/// The cell of a state, with its meaning as its text.
fn look(state: State) -> Option<Cell> {
    let (meaning, sign, tint, filled) = match state {
        State::Unknown => return None,
        State::Alive => ("alive", Sign::new("Check"), Tint::Good, false),
        State::Suspect => ("suspected", Sign::new("CircleHelp"), Tint::Warning, true),
        State::Faulty => ("faulty", Sign::new("X"), Tint::Quiet, true),
        State::Left => ("left", Sign::new("LogOut"), Tint::Quiet, false),
    };
    let mut cell = Cell::new(Phrase::new(meaning), tint, filled);
    cell.sign = Some(sign);
    Some(cell)
}

fn cell(opinion: Opinion) -> Option<Cell> {
    let mut cell = look(opinion.state())?;
    let has_refuted = opinion.is_member() && opinion.incarnation() > 0;
    cell.text = if has_refuted { incarnation(opinion) } else { Phrase::default() };
    Some(cell)
}

fn beliefs(moment: &Illustrated<'_, Swim>) -> Grid {
    let members: Vec<NodeId> = moment.members.iter().map(|member| member.id).collect();
    let is_small = members.len() <= COLUMNS_MAX;
    let mut grid = Grid::new(Phrase::new(if is_small { "beliefs" } else { "doubts" }), &members);
    let mut has_left = false;
    for (about, subject, _) in moment.nodes() {
        let opinion = |(member, node, _): (&NodeSpec, Option<&Node>, _)| {
            let node = node.filter(|node| node.is_member(member.id) || member.id == about.id)?;
            Some(node.opinion(about.id))
        };
        let opinions: Vec<Option<Opinion>> = moment.nodes().map(opinion).collect();
        let mut states = opinions.iter().flatten().map(|opinion| opinion.state());
        has_left |= states.clone().any(|state| state == State::Left);
        if is_small || subject.is_none() || states.any(|state| state != State::Alive) {
            let cells = opinions.iter().map(|opinion| opinion.and_then(cell)).collect();
            grid.columns.push(Column::new(Phrase::of(about.id), cells));
        }
    }
    let states = [State::Alive, State::Suspect, State::Faulty].into_iter();
    grid.key = states.chain(has_left.then_some(State::Left)).filter_map(look).collect();
    grid
}

/// The beliefs of a small group as lists of names. The one that joined last stands out.
fn lists(moment: &Illustrated<'_, Swim>) -> Grid {
    let mut grid = beliefs(moment);
    if moment.members.len() > COLUMNS_MAX {
        return grid;
    }
    grid.title = Phrase::new("lists");
    let changed = moment.past.notes(&[note::JOINS, note::LEAVES]).pop();
    let changed = changed.filter(|it| it.2.kind == note::JOINS).map(|it| it.1);
    for (about, column) in moment.members.iter().map(|it| it.id).zip(&mut grid.columns) {
        for (cell, storage) in column.cells.iter_mut().zip(moment.storages) {
            let (Some(cell), Some(node)) = (cell, &storage.node) else { continue };
            let generation = node.opinion(about).generation;
            cell.text = column.heading.clone();
            cell.above = (generation > 1)
                .then(|| Phrase::new("short-generation").with("number", generation));
            cell.is_struck = cell.tint == Tint::Quiet;
            if cell.tint == Tint::Good {
                cell.filled = changed == Some(about);
            }
            cell.sign = None;
        }
    }
    for (name, node) in &mut grid.rows {
        *name = Phrase::new("list-of").with("member", *node);
    }
    let cells = || grid.columns.iter().flat_map(|it| it.cells.iter().flatten());
    let is_used = |key: &Cell| {
        key.tint == Tint::Good || cells().any(|it| (it.tint, it.filled) == (key.tint, key.filled))
    };
    let has_new = cells().any(|it| it.tint == Tint::Good && it.filled);
    grid.key = grid.key.iter().filter(|it| is_used(it)).cloned().collect();
    grid.key.extend(has_new.then(|| Cell::new(Phrase::new("newest"), Tint::Good, true)));
    grid.key.iter_mut().for_each(|it| it.sign = None);
    grid
}

/// What the members believe of the one that crashed last, or else of the first.
fn counted_beliefs(moment: &Illustrated<'_, Swim>) -> Bars {
    let about = moment.past.crashes().last().map_or(NodeId(0), |(_, member)| *member);
    let bar = |state| {
        let (look, running) = (look(state)?, moment.nodes().filter_map(|(_, node, _)| node));
        let count = running.filter(|node| node.opinion(about).state() == state).count();
        Some((look.text, count as u64, look.tint))
    };
    let states = [State::Alive, State::Suspect, State::Faulty, State::Left];
    let title = Phrase::new("beliefs-about").with("member", about);
    Bars::new(title, states.into_iter().filter_map(bar).collect())
}
