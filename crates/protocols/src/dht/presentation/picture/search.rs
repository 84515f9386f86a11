//! The last lookup of a client: whom it has asked, and what it has found.

use super::{MEMBER, Moment, NEWS_LASTS, is_down, is_member, is_small};
use crate::dht::lookup::Purpose;
use crate::dht::node_state::{Found, key_of};
use crate::dht::protocol_info::note;
use crate::shared::consensus::ballot::Decree;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Card, KeyRing, Phrase, RingPart, Tint, Trail};
use faultline_kernel::{NodeId, Time};

pub(super) struct Search {
    pub(super) origin: NodeId,
    pub(super) text: Decree,
    pub(super) since: Time,
    /// When it ended, or the present time.
    pub(super) until: Time,
    hops: u32,
    pub(super) found: Option<NodeId>,
}

/// A node that a search has asked.
pub(super) struct Hop {
    number: u32,
    pub(super) node: NodeId,
    pub(super) is_silent: bool,
}

impl Search {
    /// Of those that began last, that of the most important node.
    pub(super) fn latest(moment: &Moment<'_>) -> Option<Self> {
        let (results, mut all) = (moment.notes(&[note::FINDS]), Vec::new());
        for origin in moment.node_ids() {
            let Some(node) = moment.memory(origin) else { continue };
            for lookup in node.lookups.values() {
                if let Purpose::Client(_, text) = lookup.purpose {
                    let (since, hops) = (lookup.since, lookup.hops);
                    all.push(Self { origin, text, since, until: moment.now, hops, found: None });
                }
            }
            let until = results.iter().rfind(|result| result.node == origin).map(|it| it.time);
            if let Some((Found { text, since, hops, owner, .. }, until)) =
                node.last_found.zip(until)
            {
                all.push(Self { origin, text, since, until, hops, found: Some(owner) });
            }
        }
        all.into_iter().max_by_key(|it| (it.since, moment.subject.current == Some(it.origin)))
    }

    /// Whether it is so new that the ring has hardly changed since.
    pub(super) fn is_recent(&self, moment: &Moment<'_>) -> bool {
        let last_crash = moment.past.crashes().pop().map(|(time, _)| time);
        moment.now.since(self.until) <= NEWS_LASTS && last_crash <= Some(self.until)
    }

    /// The running member that comes next after the item.
    pub(super) fn true_owner(&self, moment: &Moment<'_>) -> Option<NodeId> {
        let members = moment.node_ids().into_iter().filter(|node| is_member(moment, *node));
        moment.config.owner(key_of(self.text), members)
    }

    /// The nodes that were asked, in their order.
    pub(super) fn route(&self, moment: &Moment<'_>) -> Vec<Hop> {
        let mut notes = moment.notes(&[note::ASKS, note::NO_ANSWER]);
        notes.retain(|it| it.node == self.origin && it.time <= self.until);
        let (mut silent, mut route) = (Vec::new(), Vec::new());
        let mut numbers = (1..=self.hops).rev().take(moment.members.len());
        for told in notes.iter().rev() {
            silent.extend(told.node_id("of"));
            if let Some(node) =
                told.node_id("next").filter(|_| told.value("text") == self.text.into())
            {
                let Some(number) = numbers.next() else { break };
                let is_open = self.found.is_none() && number == self.hops;
                let is_silent = silent.contains(&node) || is_open && is_down(moment, node);
                route.insert(0, Hop { number, node, is_silent });
            }
        }
        route
    }

    /// The hops with their numbers; then the answer, or the other choices for the last hop.
    pub(super) fn add_route(&self, moment: &Moment<'_>, ring: &mut KeyRing, cards: &mut [Card]) {
        let about = |id| {
            let phrase = Phrase::new(id).with("text", self.text).with("owner", self.found);
            let phrase = phrase.with("origin", self.origin).with("hops", self.hops);
            phrase.with("time", self.until.since(self.since))
        };
        let mut last = self.origin;
        for Hop { number, node, is_silent } in self.route(moment) {
            if !is_silent {
                ring.chords.push(Trail::arrow(last, node, Tint::Plain).saying(Phrase::of(number)));
                ring.legend.push((RingPart::Chord, Phrase::new("legend-hop")));
                last = node;
            } else if self.found.is_none() && number == self.hops {
                let question = Trail::arrow(last, node, Tint::Warning).weak();
                ring.chords.push(question.saying(about("question")));
                ring.legend.push((RingPart::WeakChord, Phrase::new("legend-no-answer")));
            } else {
                cards[node.index()].status = Some(Phrase::new("is-silent").with("number", number));
            }
        }
        let Some(owner) = self.found else {
            cards[self.origin.index()].status = Some(about("searches"));
            ring.centre.push(about("asks"));
            return self.add_choices(moment, ring);
        };
        let right = self.true_owner(moment).filter(|right| *right != owner);
        ring.centre.push(about("found"));
        ring.centre
            .push(right.map_or(about("hops"), |it| Phrase::new("belongs").with("owner", it)));
        ring.chords.push(match right {
            Some(_) => Trail::arrow(last, owner, Tint::Warning).saying(about("names-wrong-owner")),
            None => Trail::arrow(last, owner, Tint::Good).saying(about("names-owner")),
        });
    }

    /// The other fingers of the node that has named the last hop; or, if that hop is silent, the
    /// node that could be asked instead.
    fn add_choices(&self, moment: &Moment<'_>, ring: &mut KeyRing) {
        let Some(Trail { from, to, is_weak, .. }) = ring.chords.last().cloned() else { return };
        let Some(node) = moment.memory(from).filter(|_| !is_small(moment)) else { return };
        if is_weak {
            let lookup = node.lookups.values().find(|lookup| lookup.since == self.since);
            let distance =
                |it: &&NodeId| moment.config.position(**it).distance_to(key_of(self.text));
            let next = lookup.and_then(|lookup| lookup.others.iter().min_by_key(distance));
            let spare = next.map(|next| Trail::arrow(from, *next, Tint::Quiet).weak());
            return ring.chords.extend(spare.map(|arrow| arrow.saying(Phrase::new("not-asked"))));
        }
        let mut fingers: Vec<NodeId> = node.fingers.iter().flatten().copied().collect();
        fingers.dedup();
        fingers.retain(|finger| *finger != to && node.successors.first() != Some(finger));
        for finger in fingers {
            ring.chords.push(Trail::arrow(from, finger, MEMBER).weak());
            ring.legend.push((RingPart::WeakChord, Phrase::new("legend-finger")));
        }
    }
}
