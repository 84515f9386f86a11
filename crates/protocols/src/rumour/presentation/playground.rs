//! The playground: what is going on, and what the reader can set, do and try.

use super::controls::{buttons, controls, origin};
use crate::rumour::protocol_info::{note, property};
use crate::rumour::{Message, Rumour, SameInstantEvent, State};
use crate::shared::presentation::sentences::{
    Cause, Outage, Reason, calm, has_healed, naming, network_trouble, sides, those, violations,
    with_knob,
};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::playground::{Claim, Playground, Sentence, Situation};
use faultline_kernel::{NodeId, Value};

type Now<'a> = Situation<'a, Rumour>;

const INFECTIVE: &[u8] = &[State::Infective as u8];

/// How far the rumour has come.
struct Epidemic {
    sites: Vec<NodeId>,
    unaware: Vec<NodeId>,
    spreaders: Vec<NodeId>,
    /// Whether the rumour is still being spread, sent or saved anywhere.
    is_alive: bool,
}

const REASONS: &[Reason] = &[
    ("forgot", property::NEVER_FORGETS, note::IGNORES_DISK),
    ("kept-interest", property::INTEREST_ENDS, note::KEEPS_INTEREST),
];

pub(crate) fn playground(now: &Now<'_>) -> Playground {
    let epidemic = Epidemic::of(now);
    let mut sentences = violations(now, REASONS);
    for outage in Outage::all(now.around, &epidemic.sites) {
        sentences.extend(match outage.cause {
            Cause::Down => crashes(now, &epidemic, &outage),
            Cause::Paused if epidemic.unaware.is_empty() => vec![harmless(now, &outage)],
            Cause::Paused => vec![outage.sentence("paused")],
            Cause::CutOff | Cause::CutOneWay => partition(now, &epidemic, &outage),
        });
    }
    sentences.extend(progress(now, &epidemic));
    let trouble = network_trouble(now.around, &epidemic.sites).into_iter();
    sentences.extend(trouble.filter(|sentence| has_detour(now, &epidemic, sentence)));
    sentences.push(stopping_rule(now));
    let is_over = epidemic.has_begun() && (epidemic.unaware.is_empty() || !epidemic.is_alive);
    Playground::new(sentences, controls(now), buttons(now, is_over), &goals(now, &epidemic))
}

fn has_outlived_origin(now: &Now<'_>, epidemic: &Epidemic) -> bool {
    let has_spread_since = now.note_since_fault(&[note::LEARNS]).is_some();
    epidemic.unaware.is_empty() && has_spread_since && now.around.down.contains(&origin(now))
}

impl Epidemic {
    fn of(now: &Now<'_>) -> Self {
        let absent = super::spare::absent_nodes(now);
        let sites = those(&now.node_ids(), &|site| absent.binary_search(&site).is_err());
        let unaware = those(&sites, &|site| !knows(now, site));
        let spreaders = those(&sites, &|site| now.memory(site).is_some_and(|it| it.is_infective()));
        let is_alive = !spreaders.is_empty()
            || rumour_in_flight(now).is_some()
            || now.around.writing.iter().any(|site| knows(now, *site))
            || may_go_on(now);
        Self { sites, unaware, spreaders, is_alive }
    }

    fn is_spreading(&self, now: &Now<'_>) -> bool {
        self.spreaders.iter().any(|site| now.around.is_running(*site))
    }

    fn has_begun(&self) -> bool {
        self.unaware.len() < self.sites.len()
    }
}

/// The claim that a message with the rumour is on its way, if one is.
fn rumour_in_flight(now: &Now<'_>) -> Option<Claim> {
    now.in_flight.iter().find_map(|&(from, to, message)| match message {
        Message::Push => Some(Claim::InFlight(from, to, "push")),
        Message::PullReply => Some(Claim::InFlight(from, to, "tell")),
        Message::Pull | Message::WasNew | Message::WasKnown => None,
    })
}

/// Whether a site has lost interest at this very instant, and a message may still make it send.
fn may_go_on(now: &Now<'_>) -> bool {
    let has_just_stopped = |site: NodeId| {
        let event = now.memory(site).map(|node| node.event_at(now.clocks[site.index()]));
        event == Some(SameInstantEvent::Unnecessary)
    };
    let mut flights = now.in_flight.iter();
    flights
        .any(|&(_, to, it)| matches!(it, Message::Pull | Message::WasNew) && has_just_stopped(to))
}

/// Whether the rumour can get around the link that a sentence calls cut, if it does that.
fn has_detour(now: &Now<'_>, epidemic: &Epidemic, sentence: &Sentence) -> bool {
    let [Claim::Cut(from, to)] = sentence.claims[..] else { return true };
    epidemic.sites.iter().any(|&via| {
        now.around.is_running(via) && !now.around.is_cut(from, via) && !now.around.is_cut(via, to)
    })
}

pub(super) fn knows(now: &Now<'_>, site: NodeId) -> bool {
    let on_disk = now.storages[site.index()].disk.knows;
    now.memory(site).map_or(on_disk, |node| node.state() != State::Susceptible)
}

fn state_of(now: &Now<'_>, site: NodeId) -> Claim {
    match now.memory(site) {
        Some(node) => Claim::Role(site, node.role()),
        None => {
            Claim::Field(site, "knows", Value::Word(if knows(now, site) { "yes" } else { "no" }))
        }
    }
}

fn harmless(now: &Now<'_>, outage: &Outage) -> Sentence {
    calm(outage.sentence("no-harm")).claim_each(&now.node_ids(), &|site| state_of(now, site))
}

fn crashes(now: &Now<'_>, epidemic: &Epidemic, down: &Outage) -> Vec<Sentence> {
    if epidemic.unaware.is_empty() {
        // A site that ignores its disk comes back without the rumour.
        return Vec::from_iter((!now.config.sabotage.forget).then(|| harmless(now, down)));
    }
    let carrier = rumour_in_flight(now).filter(|_| epidemic.spreaders.is_empty());
    let of_informed = match carrier {
        Some(_) => Some("down-in-flight"),
        None if !epidemic.is_alive => Some("down-silent"),
        None => epidemic.is_spreading(now).then_some("down-replaced"),
    };
    // A site that has left the list stays infective until its next round.
    let infective = now.nodes().filter(|(_, node, _)| node.is_some_and(|it| it.is_infective()));
    let infective = infective.count();
    let sentence = |(id, is_informed): (Option<&'static str>, bool)| {
        let part = down.only(&|site| knows(now, site) == is_informed)?;
        let mut sentence = part.sentence(id?).claim_each(&part.nodes, &|site| state_of(now, site));
        sentence.claims.extend(carrier.clone());
        Some(sentence.claim(Claim::RoleCount(INFECTIVE, infective)))
    };
    [(Some("down-unaware"), false), (of_informed, true)].into_iter().filter_map(sentence).collect()
}

fn partition(now: &Now<'_>, epidemic: &Epidemic, cut_off: &Outage) -> Vec<Sentence> {
    let all = sides(now.around, &epidemic.sites);
    let state = |site| state_of(now, site);
    let ignorant = all.iter().find(|side| side.iter().all(|site| !knows(now, *site)));
    let informed = epidemic.sites.iter().find(|site| knows(now, **site));
    let knowing = |sites: &[NodeId]| sites.iter().filter(|site| knows(now, **site)).count();
    let counted = |sentence: Sentence| {
        sentence
            .with_count("sides", all.len())
            .with_count("here", knowing(&all[0]))
            .with_count("side", all[0].len())
            .with_count("there", knowing(&epidemic.sites) - knowing(&all[0]))
            .with_count("rest", epidemic.sites.len() - all[0].len())
            .claim_each(&epidemic.sites, &state)
    };
    let mut sentences = vec![match (ignorant, informed) {
        (_, None) => return Vec::new(),
        (Some(side), Some(&informed)) => counted(Sentence::trouble("behind-the-cut"))
            .pointing_at(side)
            .claim_each(side, &|site| Claim::Cut(informed, site)),
        _ if epidemic.unaware.is_empty() => harmless(now, cut_off),
        _ => counted(cut_off.sentence("on-every-side")),
    }];
    let is_lone_spreader = |site| all.contains(&vec![site]) && epidemic.spreaders.contains(&site);
    if let Some(lone) = cut_off.only(&is_lone_spreader).filter(|_| !now.config.blind) {
        sentences.push(lone.sentence("no-feedback").claim_each(&lone.nodes, &state));
    }
    sentences
}

fn progress(now: &Now<'_>, epidemic: &Epidemic) -> Option<Sentence> {
    let Epidemic { sites, unaware, spreaders, is_alive } = epidemic;
    let state = |site| state_of(now, site);
    let sentence = if !epidemic.has_begun() {
        Sentence::normal("untold")
    } else if unaware.is_empty() {
        Sentence::normal(if spreaders.is_empty() { "over" } else { "all-know" })
    } else if !is_alive && !unaware.iter().any(|site| now.around.paused.contains(site)) {
        naming(Sentence::trouble("died-out"), unaware, &state)
    } else if !epidemic.is_spreading(now) {
        return None;
    } else {
        let id = match (now.config.push, now.config.pull) {
            (true, true) => "pushes-and-pulls",
            (true, false) => "pushes",
            (false, _) => "pulls",
        };
        with_knob(Sentence::normal(id), "fanout", now.config.fanout)
    };
    let sentence = sentence.with_count("knowing", sites.len() - unaware.len());
    Some(sentence.with_count("sites", sites.len()).claim_each(sites, &state))
}

fn stopping_rule(now: &Now<'_>) -> Sentence {
    let id = match now.config {
        config if config.sabotage.keep_interest => "never-stops",
        config if config.coin => "stops-by-coin",
        config if config.blind => "stops-after-rounds",
        _ => "stops-by-counter",
    };
    with_knob(with_knob(Sentence::normal(id), "k", now.config.k), "blind", now.config.blind.into())
}

fn goals(now: &Now<'_>, epidemic: &Epidemic) -> [(&'static str, bool); 3] {
    let all_know = epidemic.unaware.is_empty();
    let has_died = epidemic.has_begun() && !epidemic.is_alive && !all_know;
    let has_spread_since = now.note_since_fault(&[note::LEARNS]).is_some();
    [
        ("lose-origin", has_outlived_origin(now, epidemic)),
        (
            "die-out",
            has_died && now.around.faults.is_empty() && now.last_note(&[note::RESIZES]).is_none(),
        ),
        ("cross-partition", all_know && has_spread_since && has_healed(now.around)),
    ]
}
