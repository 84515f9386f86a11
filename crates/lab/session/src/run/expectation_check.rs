//! Whether what a scenario expects comes true in a run.

use super::scenario_run::ScenarioRun;
use super::{event_text, stored_values};
use faultline_kernel::{Field, ProtocolInfo};
use faultline_scenario::Expectation;
use faultline_scenario::scenario::expectation::{Kind, ROLE};
use faultline_script::goal_keys::is_in_role;
use faultline_sim::{EventKind, World};

/// Why it does not come true in a run, in a sentence; `None` if it does.
pub(crate) fn why_unmet(
    expectation: &Expectation,
    about: &ProtocolInfo,
    play: &ScenarioRun,
) -> Option<String> {
    let log = play.run.log();
    let events = log.count_until(expectation.at_us);
    match expectation.kind() {
        Err(error) => Some(error.to_string()),
        Ok(Kind::Property { property, holds }) => {
            let broke = log.iter_from(0).take(events as usize).any(|record| {
                record.kind() == EventKind::Broken
                    && about.properties[usize::from(record.subkind())].id == property
            });
            let found = if broke { "is broken" } else { "holds" };
            (broke == holds).then(|| format!("at {} s {property} {found}", expectation.at_us))
        }
        Ok(Kind::Role { role, nodes }) => {
            let found =
                play.run.with_world_at(events, u32::MAX, |it| count_role(about, it, role))?;
            let at = expectation.at_us;
            (found < nodes as usize)
                .then(|| format!("at {at} s {found} nodes are {role}, not {nodes}"))
        }
        Ok(Kind::Field { node, field, value }) => {
            let node_view = play.node_view_at(events, node, u32::MAX)?;
            let role = about.roles[usize::from(node_view.role)].id;
            let fields = node_view.fields.iter().filter(|found| found.id == field);
            let fields =
                fields.filter(|found| expectation.of.is_none() || found.of == expectation.of);
            let is_meant = |found: &Field| stored_values::means(about, field, value, found.value);
            let has_role = |world: &World| is_in_role(about, world, node, value);
            let found: Vec<String> = match field {
                ROLE if role == value || play.run.with_world_at(events, u32::MAX, has_role)? => {
                    return None;
                }
                ROLE => vec![role.to_owned()],
                _ if fields.clone().any(is_meant) => return None,
                _ => fields.map(|found| event_text::value(about, found.value)).collect(),
            };
            let found = if found.is_empty() { "not there".into() } else { found.join(", ") };
            let node = play.short_name(node);
            Some(format!("at {} s {field} of {node} is {found}, not {value}", expectation.at_us))
        }
    }
}

/// How many running nodes have a role.
pub(crate) fn count_role(about: &ProtocolInfo, world: &World, role: &str) -> usize {
    faultline_script::goal_keys::running_in_role(about, world, role).len()
}
