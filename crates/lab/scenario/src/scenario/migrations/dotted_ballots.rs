//! Ballots written as `round.proposer`, as in Ongaro's Paxos lecture. Of two proposers, the first
//! has the ballots 1, 3, 5, …, so `3.1` is ballot 5.

use crate::Error;
use crate::scenario::protocol_entry::ProtocolEntry;
use serde_json::Value;

/// Where a disk has ballots, and the key that an error names.
const BALLOTS: [(&str, &str); 3] =
    [("/tried", "tried"), ("/promised", "promised"), ("/accepted/ballot", "accepted")];

/// Replaces the dotted ballots on the disks of a Paxos scenario with whole numbers.
pub(crate) fn renumber(scenario: &mut Value, protocol: &ProtocolEntry) -> Result<(), Error> {
    if protocol.about.id != "paxos" {
        return Ok(());
    }
    let knob = |id: &str| {
        let default = protocol.knobs.iter().find(|knob| knob.id == id).map(|knob| knob.default);
        scenario["config"][id].as_u64().or(default).unwrap_or_default()
    };
    let proposers = knob(if knob("shared") == 0 { "proposers" } else { "acceptors" });
    let Some(Value::Object(disks)) = scenario.get_mut("disks") else { return Ok(()) };
    let (mut has_dotted, mut has_whole) = (false, false);
    for (node, disk) in disks {
        for (path, key) in BALLOTS {
            let Some(ballot) = disk.pointer_mut(path) else { continue };
            let error = |text: &str| Error::new(text).within(key).within(&**node).within("disks");
            has_whole |= ballot.as_u64().is_some_and(|number| number > 0);
            if let Some((round, proposer)) = parts(ballot) {
                if round == 0 || !(1..=proposers).contains(&proposer) {
                    return Err(error(&format!(
                        "{round}.{proposer} needs a round from 1 up before the dot, and a proposer \
                         from 1 to {proposers} after it"
                    )));
                }
                *ballot = (round - 1).saturating_mul(proposers).saturating_add(proposer).into();
                has_dotted = true;
            }
            if has_dotted && has_whole {
                return Err(error("write all ballots with a dot, such as 5.1, or none of them"));
            }
        }
    }
    Ok(())
}

fn parts(ballot: &Value) -> Option<(u64, u64)> {
    let text = ballot.as_str().map_or_else(|| ballot.to_string(), str::to_owned);
    let (round, proposer) = text.trim().split_once('.')?;
    round.parse().ok().zip(proposer.parse().ok())
}
