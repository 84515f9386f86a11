//! Who told whom, and in which round.

use super::super::protocol_info::note;
use super::super::{Message, Node, Rumour};
use super::states::knows;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Card, Illustrated, Phrase, Region, Tint, Trace};
use faultline_kernel::{NodeId, Time, Value};

/// So many rounds have a name and a count.
const ROUNDS_MAX: u64 = 12;

/// How a site that knows the rumour has heard it.
pub(super) struct Heard {
    site: NodeId,
    time: Time,
    /// `None` if it was a client.
    teller: Option<NodeId>,
    round: u64,
}

/// The sites that know the rumour, the earliest first.
///
/// Each site has rounds of its own, so the picture counts in rounds of average length. With pull
/// they are under way when the rumour comes; otherwise a site waits for a whole round.
pub(super) fn heard(moment: &Illustrated<'_, Rumour>) -> Vec<Heard> {
    let (config, notes) = (moment.config, moment.past.notes(&[note::BEGINS, note::LEARNS]));
    let length = (config.round.0 + config.jitter.0 / 2).max(1);
    let mut all: Vec<Heard> = Vec::new();
    for &(time, site, told) in &notes {
        let teller = if let Value::Node(it) = told.args[0] { Some(it) } else { None };
        let since = time.since(notes[0].0).0;
        let before = all.iter().find(|it| Some(it.site) == teller);
        let round = match config.pull {
            true => since.div_ceil(length),
            false => (since / length).max(before.map_or(0, |it| it.round + 1)),
        };
        all.retain(|it| it.site != site);
        all.push(Heard { site, time, teller, round });
    }
    all.retain(|it| {
        let storage = &moment.storages[it.site.index()];
        knows(storage.node.as_ref(), &storage.disk)
    });
    all
}

/// Whether a site has got the rumour unasked at this time.
pub(super) fn was_pushed(moment: &Illustrated<'_, Rumour>, site: NodeId, time: Time) -> bool {
    moment.past.arrivals(site).iter().any(|it| it.time == time && it.kind == Message::Push as u8)
}

/// An arrow to each site from the one that told it. In the focus `ways`, a pull has its own colour.
pub(super) fn arrows(moment: &Illustrated<'_, Rumour>, heard: &[Heard]) -> Vec<Trace> {
    let arrow = |heard: &Heard| {
        let arrow = Trace::arrow(heard.teller?, heard.site, Tint::Good);
        if moment.focus != "ways" {
            return Some(arrow);
        }
        Some(match was_pushed(moment, heard.site, heard.time) {
            true => arrow,
            false => Trace::arrow(arrow.from, arrow.to, Tint::Hue(2)),
        })
    };
    heard.iter().filter_map(arrow).collect()
}

/// Each site in the colour of the way in which it has heard the rumour.
pub(super) fn discs_by_way(moment: &Illustrated<'_, Rumour>, heard: &[Heard]) -> Vec<Card> {
    let mut cards = alloc::vec![Card::default(); moment.members.len()];
    for heard in heard {
        let (status, tint) = match heard.teller {
            None => ("told-by-client", Tint::Quiet),
            Some(_) if was_pushed(moment, heard.site, heard.time) => ("got-push", Tint::Good),
            Some(_) => ("got-pull", Tint::Hue(2)),
        };
        let card = &mut cards[heard.site.index()];
        (card.status, card.tint, card.is_filled) = (Some(Phrase::new(status)), Some(tint), true);
    }
    cards
}

/// The sites that have heard it in each round, and those that it has missed once nobody spreads it.
pub(super) fn regions(moment: &Illustrated<'_, Rumour>, heard: &[Heard]) -> Vec<Region> {
    let of_round = |round: u64| {
        let sites = heard.iter().filter(|it| it.round == round).map(|it| it.site).collect();
        Region::new(Phrase::new("round").with("number", round), sites, Tint::Quiet)
    };
    (1..=ROUNDS_MAX).map(of_round).chain(missed(moment, heard)).collect()
}

/// The sites that have not heard it, once nobody spreads it.
pub(super) fn missed(moment: &Illustrated<'_, Rumour>, heard: &[Heard]) -> Option<Region> {
    let is_spread =
        moment.nodes().any(|(_, node, _)| node.is_some_and(|it| Node::is_infective(*it)))
            || moment.in_flight.iter().any(|it| matches!(it.2, Message::Push | Message::PullReply));
    (!is_spread && !heard.is_empty()).then(|| {
        let missed = moment.nodes().filter(|(_, node, disk)| !knows(*node, disk));
        let missed = missed.map(|(member, ..)| member.id).collect();
        Region::new(Phrase::new("missed"), missed, Tint::Warning)
    })
}

/// How many knew it after each round.
pub(super) fn tally(heard: &[Heard]) -> Phrase {
    let Some(last) = heard.iter().map(|it| it.round).max() else { return Phrase::new("unknown") };
    let count = |round: u64| Phrase::of(heard.iter().filter(|it| it.round <= round).count() as u64);
    let then = |before, round| {
        Phrase::new("then").with_phrase("before", before).with_phrase("count", count(round))
    };
    Phrase::new("growth").with_phrase("counts", (1..=last.min(ROUNDS_MAX)).fold(count(0), then))
}
