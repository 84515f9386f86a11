//! Consensus from outside: what each server is asked for, and what it decides.

use super::Moment;
use crate::shared::consensus::ballot_deeds::{Act, Choice, Deeds};
use crate::shared::consensus::ballot_lanes::chosen_bands;
use crate::shared::declare::lane_bars::{end_at, latest, switch};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};

pub(super) fn lanes(moment: &Moment<'_>, deeds: &Deeds, choices: &[Choice]) -> Lanes {
    let mut lanes = Lanes::new(moment.members.iter().map(|member| member.id).collect());
    (lanes.messages, lanes.bands) = (LaneMessages::Described, chosen_bands(choices));
    lanes.is_to_scale = true;
    let requests = latest(moment.past.requests());
    let mut changes: Vec<_> =
        requests.iter().map(|it| (it.asked, it.node, it.args[0], false)).collect();
    for deed in &deeds.0 {
        if let Act::Learns(value) = deed.act {
            changes.push((deed.time, deed.node, value, true));
        }
    }
    changes.sort_by_key(|it| it.0);
    let crashes = latest(moment.past.crashes());
    for (time, node, value, has_decided) in latest(changes) {
        // A server that knows the decision answers every later request with it.
        let is_forgotten =
            |bar: &Bar| crashes.iter().any(|it| it.1 == node && (bar.from..=time).contains(&it.0));
        let last = lanes.bars.iter().rfind(|bar| bar.node == node);
        if last.is_none_or(|bar| !bar.cell.filled || is_forgotten(bar)) {
            let words = Phrase::new(if has_decided { "decides" } else { "proposal" });
            let cell = Cell::new(words.with("value", value), Tint::Of(value), has_decided);
            switch(&mut lanes.bars, node, time, Some(cell));
        }
    }
    // The votes that made the choice.
    for choice in choices {
        let (tint, enough) = (Tint::Of(choice.value), moment.config.phase2_quorum.enough as usize);
        let votes =
            deeds.in_ballot(choice.ballot).filter(|it| it.act == Act::Accepts(choice.value));
        for vote in votes.take(enough) {
            let words = Phrase::new("votes-for").with("value", choice.value);
            lanes.events.push(LaneEvent::new(vote.node, vote.time, Some(words), tint));
            let is_own = deeds.proposals(choice.ballot).any(|it| it.0 == vote.node);
            lanes
                .arrows
                .extend((!is_own).then(|| LaneArrow::received(vote.node, vote.time, None, tint)));
        }
    }
    let mut values = Vec::new();
    for request in &requests {
        values.extend((!values.contains(&request.args[0])).then_some(request.args[0]));
    }
    lanes.title = Some(match choices.first() {
        Some(choice) => Phrase::new("decision").with("value", choice.value),
        None => Phrase::new("candidates").with("count", values.len() as u64),
    });
    end_at(&mut lanes.bars, &crashes);
    lanes
}
