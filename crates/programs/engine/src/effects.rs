//! Reads what the library has recorded, and keeps it within the limits.
//!
//! A program can change what the library relies on, so nothing here trusts the records.

use crate::limits::{DISK_BYTES_MAX, EFFECT_BYTES_MAX, EFFECTS_MAX, TIMERS_MAX};
use faultline_foreign::host::{Call, Effect, Stimulus};
use std::collections::{BTreeMap, BTreeSet};

/// Of a call that exceeds a limit only so many entries of the log are kept, and nothing else.
const LOGS_OF_FLOOD_MAX: usize = 20;

const DAMAGED: &str = "The program has damaged the library that it runs on.";

/// A letter, the line or 0, a comma, the text's length in UTF-16, a comma, and the text.
struct Record {
    kind: u8,
    line: Option<u32>,
    text: String,
}

impl Record {
    fn read(rest: &mut &[u8]) -> Option<Self> {
        let kind = *rest.split_off_first()?;
        let line = Some(read_number(rest)?).filter(|line| *line > 0);
        let (mut units, mut end) = (read_number(rest)?, 0);
        while units > 0 {
            let bytes = rest.get(end)?.leading_ones().max(1);
            units = units.checked_sub(if bytes == 4 { 2 } else { 1 })?;
            end += bytes as usize;
        }
        Some(Self { kind, line, text: String::from_utf8_lossy(rest.split_off(..end)?).into() })
    }
}

fn read_number(rest: &mut &[u8]) -> Option<u32> {
    let end = rest.iter().position(|byte| *byte == b',')?;
    str::from_utf8(&rest.split_off(..=end)?[..end]).ok()?.parse().ok()
}

/// What a node has used of its limits.
#[derive(Default)]
pub(crate) struct Accounts {
    timers: BTreeSet<u32>,
    /// The bytes of each key with its value, and of all.
    disk: BTreeMap<String, usize>,
    disk_bytes: usize,
}

impl Accounts {
    /// The effects of a call that has left these records.
    pub(crate) fn effects(&mut self, call: &Call, records: &[u8]) -> Vec<Effect> {
        let (mut effects, mut line) = (Vec::new(), None);
        let read = self.begin(call).and_then(|()| self.read(records, &mut effects, &mut line));
        if let Err(reason) = read {
            effects.retain(|effect| matches!(effect, Effect::Log { .. }));
            effects.truncate(LOGS_OF_FLOOD_MAX);
            effects.push(Effect::Fail { reason, line });
        }
        effects
    }

    fn begin(&mut self, call: &Call) -> Result<(), String> {
        match &call.stimulus {
            Stimulus::Start { disk, .. } => {
                disk.iter().try_for_each(|(key, value)| self.save(key, value))
            }
            Stimulus::Line(_) => Ok(()),
            Stimulus::Timer(timer) => {
                self.timers.remove(timer);
                Ok(())
            }
        }
    }

    /// Leaves the line of the last record that it has read in `line`.
    fn read(
        &mut self,
        records: &[u8],
        effects: &mut Vec<Effect>,
        line: &mut Option<u32>,
    ) -> Result<(), String> {
        let mut rest = records;
        while !rest.is_empty() && !matches!(effects.last(), Some(Effect::Fail { .. })) {
            let record = Record::read(&mut rest).ok_or(DAMAGED)?;
            *line = record.line;
            let what = "messages, log entries, timers and writes for one event";
            within(effects.len() + 1, EFFECTS_MAX, "made", what)?;
            within(records.len() - rest.len(), EFFECT_BYTES_MAX, "wrote", "bytes for one event")?;
            effects.push(self.effect(record)?);
        }
        Ok(())
    }

    fn effect(&mut self, Record { kind, line, text }: Record) -> Result<Effect, String> {
        let number = |text: &str| text.parse::<u32>().map_err(|_| DAMAGED);
        Ok(match kind {
            b'O' => Effect::Output { text, line },
            b'L' => Effect::Log { text, line },
            b'S' => Effect::Show(text),
            b'F' => Effect::Fail { reason: text, line },
            b'T' => {
                let (timer, after_ms) = text.split_once(' ').ok_or(DAMAGED)?;
                let (timer, after_ms) = (number(timer)?, number(after_ms)?.max(1));
                self.timers.insert(timer);
                within(self.timers.len(), TIMERS_MAX, "has", "timers at once")?;
                Effect::SetTimer { timer, after_us: u64::from(after_ms) * 1000 }
            }
            b'C' => Effect::CancelTimer(self.timers.take(&number(&text)?).ok_or(DAMAGED)?),
            // The value comes first: JSON has no end of a line in it. It is empty for none.
            b'D' => {
                let (value, key) = text.split_once('\n').ok_or(DAMAGED)?;
                self.save(key, value)?;
                Effect::Save { key: key.into(), value: (!value.is_empty()).then(|| value.into()) }
            }
            _ => return Err(DAMAGED.to_owned()),
        })
    }

    fn save(&mut self, key: &str, value: &str) -> Result<(), String> {
        self.disk_bytes -= self.disk.remove(key).unwrap_or(0);
        if !value.is_empty() {
            self.disk.insert(key.to_owned(), key.len() + value.len());
            self.disk_bytes += key.len() + value.len();
        }
        within(self.disk_bytes, DISK_BYTES_MAX, "has", "bytes on its disk")
    }
}

fn within(amount: usize, limit: usize, verb: &str, what: &str) -> Result<(), String> {
    match amount <= limit {
        true => Ok(()),
        false => Err(format!("The program {verb} more than {limit} {what}.")),
    }
}
