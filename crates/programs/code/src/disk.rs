//! The disk of a server.

use crate::message::Remark;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use std::rc::Rc;

/// What survives a crash. A scenario writes it as a table of keys and values.
#[derive(Clone, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
#[serde(from = "Value", into = "Value")]
pub struct Disk {
    /// The values are JSON. Snapshots share it until it changes.
    entries: Rc<BTreeMap<Rc<str>, Rc<str>>>,
    /// Why the program has ended, until the node starts again. The program cannot read it.
    pub(crate) failure: Option<Rc<Remark>>,
}

/// A change to it.
#[derive(Clone)]
pub enum Write {
    /// Sets or removes a key.
    Entry(Rc<str>, Option<Rc<str>>),
    /// Sets or removes the failure.
    Failure(Option<Rc<Remark>>),
}

impl Disk {
    pub(crate) fn len(&self) -> usize {
        self.entries.len()
    }

    pub(crate) fn entries(&self) -> Vec<(String, String)> {
        self.entries.iter().map(|(key, value)| (key.to_string(), value.to_string())).collect()
    }

    pub(crate) fn apply(&mut self, write: Write) {
        match write {
            Write::Entry(key, Some(value)) => {
                drop(Rc::make_mut(&mut self.entries).insert(key, value))
            }
            Write::Entry(key, None) => drop(Rc::make_mut(&mut self.entries).remove(&key)),
            Write::Failure(failure) => self.failure = failure,
        }
    }
}

impl From<Value> for Disk {
    fn from(table: Value) -> Self {
        let mut disk = Self::default();
        for (key, value) in table.as_object().into_iter().flatten() {
            disk.apply(Write::Entry(key.as_str().into(), Some(value.to_string().into())));
        }
        disk
    }
}

impl From<Disk> for Value {
    fn from(disk: Disk) -> Self {
        let parsed = |(key, json): (String, String)| Some((key, json.parse::<Self>().ok()?));
        Self::Object(disk.entries().into_iter().filter_map(parsed).collect())
    }
}
