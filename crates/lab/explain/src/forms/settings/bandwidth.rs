//! The bandwidth of links. Unlike the other settings, it is an input and applies from now on.

use super::SettingScope;
use faultline_scenario::Input;
use faultline_session::Session;
use faultline_sim::{Bandwidth, MessageScope};

/// The limits that have been set for exactly this part of the network, at this moment.
#[must_use]
pub fn bandwidth(session: &Session, part: SettingScope) -> Option<Bandwidth> {
    session.timeline().branch_run().play.run.view().bandwidth(message_scope(session, part).as_ref())
}

/// The input that sets them, or with `None` removes them.
#[must_use]
pub fn bandwidth_input(session: &Session, part: SettingScope, limit: Option<Bandwidth>) -> Input {
    Input::Bandwidth { scope: message_scope(session, part), limit }
}

fn message_scope(session: &Session, part: SettingScope) -> Option<MessageScope> {
    match part {
        SettingScope::All => None,
        SettingScope::Node(node) => Some(MessageScope::Node(node)),
        SettingScope::Link(from, to) => Some(MessageScope::Link { from, to, both: true }),
        SettingScope::Part(index) => {
            let part = session.timeline().opened_scenario().network.overrides.get(index)?;
            let link = (part.from, part.to, part.both);
            MessageScope::from_keys(part.node, part.groups.as_ref(), link).ok()?
        }
    }
}
