//! How sites are drawn. The ids used here have their texts in `en.ftl`.

use crate::rumour::Config;
use crate::rumour::node_state::{Disk, Node, State};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::{CellState, Field, NodeView, NumberBadge, ShortText, StripCell, Value};

/// A site; while it is down, the state in which it would restart.
pub(crate) fn node_view(config: &Config, node: Option<&Node>, disk: &Disk) -> NodeView {
    let state = node.map_or(state_after_restart(disk), |node| node.state());
    let counts = node.filter(|node| node.is_infective() && !config.coin);
    NodeView {
        role: state as u8,
        badge: counts.map(|node| NumberBadge { number: u64::from(node.unnecessary_contacts()) }),
        strip: strip(state, disk),
        fields: vec![
            Field::memory("useless", counts.map(|node| node.unnecessary_contacts())),
            Field::disk("knows", Value::Word(if disk.knows { "yes" } else { "no" })),
        ],
        ..NodeView::default()
    }
}

/// The state in which a site with this disk starts.
fn state_after_restart(disk: &Disk) -> State {
    if disk.knows { State::Removed } else { State::Susceptible }
}

/// One cell for the rumour, filled once it is on disk.
fn strip(state: State, disk: &Disk) -> Vec<StripCell> {
    let cell_state = if disk.knows { CellState::Settled } else { CellState::Tentative };
    let cell = StripCell { hue: 1, text: ShortText::new("knows"), state: cell_state };
    (state != State::Susceptible).then_some(cell).into_iter().collect()
}
