//! Checks which value is chosen in a protocol that chooses only one.

use super::{Finding, Stage};
use crate::base::wording::list_with;
use crate::playing::ballots;

/// Whether a quorum has accepted this value, or any, in one ballot, now or earlier.
pub(super) fn chosen(stage: &mut Stage<'_>, value: Option<&str>) -> Result<Finding, String> {
    stage.spend(stage.ballots.count().pow(2) / 16)?;
    let (support, needed) = (stage.ballots.support(), ballots::quorum(stage.cast, stage.world()));
    let chosen = support.iter().filter(|(_, acceptors)| acceptors.len() >= needed);
    let chosen = Vec::from_iter(chosen.map(|(value, _)| stage.written(*value)));
    let mut fact = match chosen.is_empty() {
        true => "nothing is chosen".to_owned(),
        false => list_with(&chosen, "is chosen", "are chosen"),
    };
    let Some(value) = value else { return Ok((!chosen.is_empty(), fact)) };
    let is_chosen = chosen.iter().any(|it| it == value);
    match support.iter().find(|(known, _)| stage.written(*known) == value) {
        Some(_) if is_chosen => {}
        Some((_, acceptors)) => {
            let have = list_with(&stage.cast.names_of(acceptors), "has", "have");
            fact += &format!("; only {have} accepted {value} in one ballot, and it needs {needed}");
        }
        None => fact += &format!("; no acceptor has accepted {value}"),
    }
    Ok((is_chosen, fact))
}
