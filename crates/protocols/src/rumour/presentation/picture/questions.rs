//! What pulling costs: the questions of sites, beside how many are left after each round.

use super::past::{self, Change, Heard};
use super::rounds::{Rounds, last_round_start};
use super::spread::PULLED;
use super::{Moment, TRACED_MAX, with_figure};
use crate::rumour::{Message, State};
use crate::shared::presentation::service_cards::counted;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Figure, FigurePlace, Illustration, Phrase, Tint, Trail,
};
use faultline_kernel::{NodeId, Time};

/// Up to so many sites that have not heard the rumour have words on their questions.
const NAMED_MAX: usize = 2;
/// How many questions of the last such site are drawn.
const TRIES_MAX: usize = 6;
/// So many rounds have a bar.
const ROUNDS_SHOWN: u64 = 7;
/// The past has no more arrivals at a site than these.
const ARRIVALS_MAX: usize = 512;

struct Question {
    time: Time,
    asker: NodeId,
    partner: NodeId,
}

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let sites = moment.subject.choose(&past::sites(moment), TRACED_MAX);
    let (mut questions, mut has_all) = (Vec::new(), sites.len() == past::sites(moment).len());
    for &partner in &sites {
        let arrivals = moment.past.arrivals(partner);
        has_all &= arrivals.len() < ARRIVALS_MAX;
        let pulls = arrivals.into_iter().filter(|arrival| arrival.kind == Message::Pull as u8);
        questions.extend(pulls.map(|pull| Question { time: pull.time, asker: pull.from, partner }));
    }
    questions.sort_by_key(|question| question.time);

    let (unaware, heard) = (past::unaware(moment), past::heard(moment));
    let changes = past::changes(moment);
    let since = last_round_start(moment);
    // Once all have known the rumour for a round, the picture is about the questions that go on.
    let is_over = unaware.is_empty() && heard.last().is_none_or(|last| last.time < since);
    let mut arrows = Vec::new();
    for site in sites.into_iter().filter(|site| is_over || unaware.contains(site)) {
        let own: Vec<&Question> = questions.iter().filter(|it| it.asker == site).collect();
        if (1..=NAMED_MAX).contains(&unaware.len()) {
            arrows.extend(tries(&own, if unaware.len() == 1 { TRIES_MAX } else { 1 }, &changes));
        } else if let Some(last) = own.last().filter(|it| it.time >= since) {
            // A partner that has heard the rumour since would seem to have kept it back.
            let arrow = Trail::arrow(site, last.partner, PULLED).weak();
            arrows.extend((!was_early(last, &changes)).then_some(arrow));
        }
    }
    let figure = Figure::Bars(left_by_round(moment, &heard));
    let mut picture = with_figure(moment, figure, FigurePlace::Right(42));
    picture.trails = Some(arrows);
    picture.tally = has_all.then(|| (counted("questions-so-far", questions.len()), Tint::Plain));
    picture
}

fn was_early(question: &Question, changes: &[Change]) -> bool {
    let mut own = changes.iter().filter(|change| change.site == question.partner);
    own.any(|change| change.state == State::Infective && change.time > question.time)
}

/// An arrow to each partner of the latest questions of a site, with why it did not answer.
fn tries(own: &[&Question], count: usize, changes: &[Change]) -> Vec<Trail> {
    let latest: Vec<_> = (1_u64..).zip(own).skip(own.len().saturating_sub(count)).collect();
    let mut arrows: Vec<Trail> = Vec::new();
    for (_, question) in latest.iter().rev() {
        if arrows.iter().any(|arrow| arrow.to == question.partner) {
            continue;
        }
        let before =
            changes.iter().rfind(|it| it.site == question.partner && it.time < question.time);
        let id = match before.map(|change| change.state) {
            _ if was_early(question, changes) => "early-attempt",
            Some(State::Removed) => "late-attempt",
            Some(State::Susceptible | State::Infective) | None => "attempt",
        };
        let alike = latest.iter().filter(|(_, other)| other.partner == question.partner);
        let numbers = Phrase::list(alike.map(|(number, _)| Phrase::of(*number)));
        let arrow = Trail::arrow(question.asker, question.partner, PULLED).weak();
        arrows.insert(0, arrow.saying(Phrase::new(id).with_phrase("numbers", numbers)));
    }
    arrows
}

/// How many sites had not heard the rumour after each round.
fn left_by_round(moment: &Moment<'_>, heard: &[Heard]) -> Bars {
    let (all, unaware) = (past::sites(moment).len(), past::unaware(moment).len());
    let end = if unaware == 0 { heard.last().map(|last| last.time) } else { Some(moment.now) };
    let last = Rounds::of(moment).last_shown(end);
    let bar = |round: u64| {
        let left = unaware + heard.iter().filter(|it| it.round > round).count();
        let name = Phrase::new(if round == 0 { "at-first" } else { "round" }).with("number", round);
        (if round <= last { name } else { Phrase::default() }, left as u64, Tint::Hue(1))
    };
    let first = (last + 1).saturating_sub(ROUNDS_SHOWN);
    let bars = (first..first + ROUNDS_SHOWN).map(bar).collect();
    let mut bars = Bars::new(Phrase::new("left-by-round"), bars);
    bars.axis_min = all as u64;
    bars
}
