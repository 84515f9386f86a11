//! Who told whom and in which round, above the curves of the epidemic.

use super::past::{self, Heard};
use super::rounds::Rounds;
use super::{Moment, TRACED_MAX, with_figure};
use crate::rumour::{Message, State};
use crate::shared::presentation::picture_parts::labelled;
use crate::shared::presentation::service_cards::counted;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Chart, Figure, FigurePlace, Illustration, Phrase, Region, Series, SideCount, Tint, Trail,
};
use faultline_kernel::{NodeId, Span};

/// So many rounds have an area and a count.
const ROUNDS_MAX: u64 = 12;
/// The axis shows at least so many rounds, so that short epidemics can be compared. After the
/// most it stops growing, and moves on.
const ROUNDS_SHOWN_MIN: u64 = 7;
const ROUNDS_SHOWN_MAX: u64 = 400;
/// The colours of what was pushed, and of what was pulled.
const PUSHED: Tint = Tint::Good;
pub(super) const PULLED: Tint = Tint::Hue(2);

pub(super) fn overview(moment: &Moment<'_>) -> Illustration {
    let mut picture = who_told_whom(moment, &past::heard(moment));
    picture.regions.extend(missed_area(moment));
    picture
}

pub(super) fn by_round(moment: &Moment<'_>) -> Illustration {
    let heard = past::heard(moment);
    let mut picture = who_told_whom(moment, &heard);
    let of_round = |round: u64| {
        let sites = heard.iter().filter(|it| it.round == round).map(|it| it.site).collect();
        Region::new(Phrase::new("round").with("number", round), sites, Tint::Quiet)
    };
    if past::sites(moment).len() <= TRACED_MAX {
        picture.regions = (1..=ROUNDS_MAX).map(of_round).chain(missed_area(moment)).collect();
    }
    picture.tally = Some((growth(moment, &heard), Tint::Plain));
    // The tally has the count, unless there are sides to count.
    if let Some(graph) = picture.graph.as_mut().filter(|_| moment.subject.cut_off.is_empty()) {
        graph.count = SideCount::None;
    }
    picture
}

fn who_told_whom(moment: &Moment<'_>, heard: &[Heard]) -> Illustration {
    let has_both_ways = moment.config.push && moment.config.pull;
    let mut chart = if has_both_ways { by_way(moment, heard) } else { epidemic(moment) };
    chart.whole = Some(past::sites(moment).len() as u64);
    chart.window = Some(window(moment));
    let mut picture = with_figure(moment, Figure::Chart(chart), FigurePlace::Below(32));
    colour_arrows(&mut picture, moment, heard);
    picture
}

/// The colour of the way in which a site has heard the rumour.
fn way(moment: &Moment<'_>, heard: &Heard) -> Tint {
    if !(moment.config.push && moment.config.pull) {
        return if moment.config.push { PUSHED } else { PULLED };
    }
    let arrivals = moment.past.arrivals(heard.site);
    let is_push = arrivals.iter().any(|it| it.time == heard.time && it.kind == Message::Push as u8);
    if is_push { PUSHED } else { PULLED }
}

/// Among few sites, the arrows that say who told whom have the colours of their ways.
pub(super) fn colour_arrows(picture: &mut Illustration, moment: &Moment<'_>, heard: &[Heard]) {
    let arrow = |heard: &Heard| Some(Trail::arrow(heard.teller?, heard.site, way(moment, heard)));
    if past::sites(moment).len() <= TRACED_MAX {
        picture.trails = Some(heard.iter().filter_map(arrow).collect());
        if moment.config.push && moment.config.pull {
            tell_ways_apart(picture, moment, heard);
        }
    }
}

/// While a site spreads the rumour, it has the colour of its arrow. The legend names both colours.
fn tell_ways_apart(picture: &mut Illustration, moment: &Moment<'_>, heard: &[Heard]) {
    for heard in heard.iter().filter(|heard| heard.teller.is_some()) {
        if moment.memory(heard.site).is_some_and(|node| node.is_infective()) {
            picture.cards[heard.site.index()].tint = Some(way(moment, heard));
        }
    }
    let Some(graph) = &mut picture.graph else { return };
    graph.key.retain(|look| look.tint != PUSHED);
    graph.key.extend([labelled("was-given", PUSHED, true), labelled("has-pulled", PULLED, true)]);
    graph.arrow_key = vec![(Phrase::new("push"), PUSHED), (Phrase::new("pull"), PULLED)];
}

/// The sites that have not heard the rumour, once no site spreads it.
fn missed(moment: &Moment<'_>) -> Vec<NodeId> {
    let is_spread = moment.nodes().any(|(_, node, _)| node.is_some_and(|it| it.is_infective()))
        || past::is_on_its_way(moment);
    let unaware = past::unaware(moment);
    if is_spread || unaware.len() == past::sites(moment).len() { Vec::new() } else { unaware }
}

/// An area around those, unless the sites are many.
pub(super) fn missed_area(moment: &Moment<'_>) -> Option<Region> {
    let is_small = past::sites(moment).len() <= TRACED_MAX;
    is_small.then(|| Region::new(Phrase::new("missed"), missed(moment), Tint::Warning))
}

/// How many sites knew the rumour after each round.
fn growth(moment: &Moment<'_>, heard: &[Heard]) -> Phrase {
    let knowing = past::sites(moment).len() - past::unaware(moment).len();
    if knowing == 0 {
        return Phrase::new("unknown");
    }
    let last = Rounds::of(moment).last_shown(heard.last().map(|it| it.time));
    // Sites that have it on their disks from the start have never heard it, and count too.
    let count =
        |round| Phrase::of((knowing - heard.iter().filter(|it| it.round > round).count()) as u64);
    let then = |before, round| {
        Phrase::new("then").with_phrase("before", before).with_phrase("count", count(round))
    };
    Phrase::new("growth").with_phrase("counts", (1..=last.min(ROUNDS_MAX)).fold(count(0), then))
}

/// How much of the latest time a chart shows.
pub(super) fn window(moment: &Moment<'_>) -> Span {
    let round = moment.config.round.0;
    Span(moment.now.0.clamp(ROUNDS_SHOWN_MIN * round, ROUNDS_SHOWN_MAX * round))
}

/// How many sites know the rumour, and how many of them spread it.
fn epidemic(moment: &Moment<'_>) -> Chart {
    let changes = past::changes(moment);
    let curve = |name, tint, counts: fn(State) -> bool| {
        let (mut included, mut count) = (vec![false; moment.members.len()], 0);
        let mut points = Vec::new();
        for change in &changes {
            let is_counted = counts(change.state);
            if core::mem::replace(&mut included[change.site.index()], is_counted) != is_counted {
                count = if is_counted { count + 1 } else { count - 1 };
                points.push((change.time, count));
            }
        }
        Series::steps(Some(Phrase::new(name)), tint, points)
    };
    let series = vec![
        curve("knowing", Tint::Plain, |state| state != State::Susceptible),
        curve("spreading", Tint::Good, |state| state == State::Infective),
    ];
    let messages = past::received(moment).len();
    let is_counted = (1..past::NOTES_MAX).contains(&messages);
    Chart::new(counted(if is_counted { "epidemic-after" } else { "epidemic" }, messages), series)
}

/// How many sites have got the rumour unasked, and how many by asking.
fn by_way(moment: &Moment<'_>, heard: &[Heard]) -> Chart {
    let curve = |name, tint| {
        let own = heard.iter().filter(|it| it.teller.is_some() && way(moment, it) == tint);
        Series::steps(Some(Phrase::new(name)), tint, own.map(|it| it.time).zip(1..).collect())
    };
    Chart::new(Phrase::new("ways"), vec![curve("pushed", PUSHED), curve("pulled", PULLED)])
}
