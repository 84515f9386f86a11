//! The sliders and buttons of the playground.

use super::spare::{is_absent, site_count};
use crate::rumour::protocol_info::note;
use crate::rumour::{Request, Rumour, State};
use crate::shared::presentation::sentences::{crash_or_restart, those};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::{Button, Control, Controlled, Resize, Situation};

type Now<'a> = Situation<'a, Rumour>;

/// The playground starts with 30 sites, so the next steps each add a single newcomer.
const SIZES: &[u64] =
    &[5, 10, 20, 30, 31, 32, 40, 60, 100, 200, 500, 1_000, 10_000, 100_000, 1_000_000];

pub(super) fn controls(now: &Now<'_>) -> Vec<Control> {
    vec![
        size(now),
        Control::slider("fanout", 1..=4),
        Control::slider("k", 1..=12),
        Control::of(Controlled::Loss, 0..=80).without_replay(),
    ]
}

/// The site that was told first. Before any is told, the first site stands in for it.
pub(super) fn origin(now: &Now<'_>) -> NodeId {
    now.notes(&[note::BEGINS]).first().map_or(NodeId(0), |told| told.node)
}

/// Once the rumour is over, *Tell* starts a new one, unless the reader picks a site that missed it.
pub(super) fn buttons(now: &Now<'_>, is_over: bool) -> Vec<Button> {
    let sites: Vec<NodeId> = (0..site_count(now)).map(NodeId).collect();
    let is_unaware = |site| now.memory(site).is_some_and(|it| it.state() == State::Susceptible);
    let origin = origin(now);
    let starts_afresh = is_over && !now.around.selected.is_some_and(is_unaware);
    let is_preferred = |site| if starts_afresh { site == origin } else { is_unaware(site) };
    let listener = now.around.target_among(&[those(&sites, &is_preferred), sites].concat());
    let label = Phrase::new(if starts_afresh { "tell-afresh" } else { "tell" });
    let mut tell = Button::request::<Rumour>(label, listener, Request {});
    tell.starts_afresh = starts_afresh;
    let mut buttons = vec![tell];
    if now.last_note(&[note::BEGINS]).is_some() && !is_absent(now, origin) {
        buttons.push(crash_or_restart(now.around, origin));
    }
    buttons
}

/// As many sites as there are spares can join or leave while the run goes on.
fn size(now: &Now<'_>) -> Control {
    let (first, spares, count) = (now.config.nodes, now.config.spares, site_count(now));
    let resize = |size: u32| {
        let contact = (0..size.min(count)).map(NodeId).find(|site| now.around.is_running(*site));
        let joining = (count..size).map(NodeId);
        Ok(Resize::new(contact.ok_or("none-runs")?, None, joining.collect(), Vec::new()))
    };
    let mut control = Control::sizes("nodes", SIZES).showing(count);
    if spares > 0 {
        let sizes = first.saturating_sub(spares).max(2)..=first + spares;
        control.resizes = sizes.map(|size| (size.into(), resize(size))).collect();
    }
    control
}
