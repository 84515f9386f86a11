//! Gestures on the network that take several inputs, and are still one move.
//!
//! They are recognised in the inputs alone, so a link and a receipt count as the reader's page did.

use crate::session::Session;
use faultline_kernel::{NodeId, Time};
use faultline_sim::{Input, ScheduledInput};

/// The inputs that end the partition and change nothing else. `Heal` also repairs the links that
/// were cut one by one, so these are cut again.
#[must_use]
pub fn end_partition(session: &Session) -> Vec<faultline_scenario::Input> {
    let mut inputs = cutting(session.timeline().branch_run().play.network().cuts());
    inputs.insert(0, Input::Heal);
    inputs
}

/// The inputs that cut these directed links.
pub(super) fn cutting(cuts: &[(NodeId, NodeId)]) -> Vec<faultline_scenario::Input> {
    let mut inputs = Vec::new();
    for &(from, to) in cuts {
        let both = cuts.contains(&(to, from));
        if from < to || !both {
            inputs.push(Input::CutLink { from, to, both });
        }
    }
    inputs
}

/// For each input, whether it only keeps a link cut, as a part of [`end_partition`].
pub fn kept_cuts<R>(inputs: &[ScheduledInput<R>]) -> Vec<bool> {
    let (mut cuts, mut is_partitioned) = (Vec::new(), false);
    let (mut healed, mut healed_at) = (Vec::new(), None::<Time>);
    let mut kept = Vec::new();
    for ScheduledInput { at, after, input, .. } in inputs {
        let is_kept = healed_at == Some(*at)
            && after.is_some()
            && links(input).all(|link| healed.binary_search(&link).is_ok())
            && matches!(input, Input::CutLink { .. });
        kept.push(is_kept);
        if matches!(input, Input::Heal) {
            healed = std::mem::take(&mut cuts);
            healed_at = (is_partitioned && after.is_some()).then_some(*at);
            is_partitioned = false;
        } else if !is_kept {
            healed_at = None;
        }
        is_partitioned |= matches!(input, Input::Cut { .. });
        change_cuts(&mut cuts, input);
    }
    kept
}

/// Applies an input about one link to a sorted list of the links that are cut.
pub(super) fn change_cuts<R>(cuts: &mut Vec<(NodeId, NodeId)>, input: &Input<R>) {
    for link in links(input) {
        match (input, cuts.binary_search(&link)) {
            (Input::CutLink { .. }, Err(index)) => cuts.insert(index, link),
            (Input::HealLink { .. }, Ok(index)) => _ = cuts.remove(index),
            _ => {}
        }
    }
}

/// The directed links that an input cuts or heals by name.
pub fn links<R>(input: &Input<R>) -> impl Iterator<Item = (NodeId, NodeId)> {
    let links = match *input {
        Input::CutLink { from, to, both } | Input::HealLink { from, to, both } => {
            [Some((from, to)), both.then_some((to, from))]
        }
        _ => [None; 2],
    };
    links.into_iter().flatten()
}
