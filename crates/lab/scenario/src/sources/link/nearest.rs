//! What to open in place of a library link whose `n` its protocol does not allow.

use super::{clean, decode, parameter};
use crate::Scenario;
use crate::catalogue::{protocol_catalogue, words};

/// How far from the nearest value in the knob's range a valid one is looked for.
const DISTANCE_MAX: u64 = 16;

/// If a link is refused only because of its `n`: its scenario with the nearest valid size, and a
/// sentence that says so.
#[must_use]
pub fn with_nearest_size(fragment: &str) -> Option<(Scenario, String)> {
    let fragment = clean(fragment).ok()?;
    let wanted: u64 = parameter(&fragment, "n=")?.parse().ok()?;
    let reason = decode(&fragment).err()?;
    let rest: Vec<&str> = fragment.split('&').filter(|part| !part.starts_with("n=")).collect();
    let rest = rest.join("&");
    let base = decode(&rest).ok()?;
    let protocol = protocol_catalogue::protocol(&base.protocol).ok()?;
    let knob = protocol.knobs.first()?;
    let with_size = |size: u64| decode(&format!("n={size}&{rest}")).ok();
    let nodes = |size: u64| Some(protocol.members(&with_size(size)?).ok()? as u64);
    let max = if base.is_swarm() { knob.max_in_swarm } else { knob.max };
    // The knob may count something else, as f does among 3f + 1 replicas. The link means nodes.
    let nodes_per_unit = match (nodes(max.saturating_sub(1)), nodes(max)) {
        (Some(fewer), Some(more)) if more > fewer => more - fewer,
        _ => 1,
    };
    let nearest = (wanted / nodes_per_unit).clamp(knob.min, max);
    let mut sizes = (0..=DISTANCE_MAX).flat_map(|it| [nearest.saturating_sub(it), nearest + it]);
    let (size, scenario) = sizes.find_map(|size| Some((size, with_size(size)?)))?;
    let arguments = [
        ("reason", reason.to_string().into()),
        ("protocol", words::word(&[&base.protocol, "title"]).into()),
        ("knob", knob.id.into()),
        ("value", size.into()),
    ];
    Some((scenario, words::say("lab-nearest-size", &arguments)))
}
