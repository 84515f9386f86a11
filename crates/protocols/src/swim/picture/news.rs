//! How the news of a crash spreads through a large group.

use super::super::protocol_info::note;
use super::super::{Node, State, Swim};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Card, Chart, Illustrated, Phrase, Series, Tint, Trace};
use faultline_kernel::{NodeId, Time, Value};

/// How many of the members that are down have a curve: those that crashed last.
const CURVES_MAX: usize = 4;
/// In a larger group no arrows are drawn.
const TRACED_MAX: usize = 32;

/// The members that are down, with the times of their crashes, the latest first.
fn crashed(moment: &Illustrated<'_, Swim>) -> Vec<(Time, NodeId)> {
    let mut all: Vec<(Time, NodeId)> = Vec::new();
    for (time, member) in moment.past.crashes().into_iter().rev() {
        let is_down = moment.storages[member.index()].node.is_none();
        if is_down && all.len() < CURVES_MAX && all.iter().all(|it| it.1 != member) {
            all.push((time, member));
        }
    }
    all
}

/// Who told whom of the latest crash, and how many have heard of each.
pub(super) fn of(moment: &Illustrated<'_, Swim>) -> (Vec<Trace>, Chart) {
    let kinds =
        [note::SUSPECTS, note::LEARNS_SUSPICION, note::CONFIRMS_AT_ONCE, note::LEARNS_CONFIRM];
    let notes = moment.past.notes(&kinds);
    let (mut arrows, mut series) = (Vec::new(), Vec::new());
    for (since, about) in crashed(moment) {
        let (mut has_heard, mut points) = (alloc::vec![false; moment.members.len()], Vec::new());
        points.push((since, 0));
        for &(time, member, told) in &notes {
            let is_about_it = time >= since && told.args[0] == about.into();
            if !is_about_it || core::mem::replace(&mut has_heard[member.index()], true) {
                continue;
            }
            points.push((time, points.len() as u64));
            if series.is_empty() && moment.members.len() <= TRACED_MAX {
                arrows.push(match told.args {
                    [_, _, Value::Node(from), _] => Trace::arrow(from, member, Tint::Warning),
                    _ => Trace::arrow(member, about, Tint::Quiet).weak(),
                });
            }
        }
        let tint = if series.is_empty() { Tint::Warning } else { Tint::Hue(series.len() as u64) };
        series.push(Series::steps(
            Some(Phrase::new("crash-of").with("member", about)),
            tint,
            points,
        ));
    }
    let mut chart = Chart::new(Phrase::new("have-heard"), series);
    chart.whole = Some(moment.nodes().filter(|(_, node, _)| node.is_some()).count() as u64);
    (arrows, chart)
}

/// What each member believes of the one that crashed last.
pub(super) fn discs(moment: &Illustrated<'_, Swim>) -> Vec<Card> {
    let about = crashed(moment).first().map(|it| it.1);
    let disc = |node: Option<&Node>| {
        let mut card = Card::default();
        let Some((node, about)) = node.zip(about) else { return card };
        let (words, tint) = match node.opinion(about).state() {
            State::Suspect => ("suspicion", Tint::Warning),
            State::Faulty => ("counts-faulty", Tint::Quiet),
            State::Alive | State::Unknown | State::Left => ("unaware", Tint::Plain),
        };
        card.status = Some(Phrase::new(words).with("member", about));
        (card.tint, card.is_filled) = (Some(tint), tint != Tint::Plain);
        card
    };
    moment.nodes().map(|(_, node, _)| disc(node)).collect()
}
