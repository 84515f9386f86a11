//! The storage in which the page keeps drafts.

/// Texts by their ids, such as the storage of a browser.
pub trait DraftStorage {
    /// The ids of all entries.
    fn ids(&self) -> Vec<String>;
    /// The text of an entry.
    fn read(&self, id: &str) -> Option<String>;
    /// Writes an entry; `false` if the storage is denied or full. Nothing has changed then.
    fn write(&mut self, id: &str, text: &str) -> bool;
    /// Removes an entry.
    fn remove(&mut self, id: &str);
    /// An id that no tab has used.
    fn new_id(&mut self) -> String;
    /// The time in milliseconds since 1970.
    fn now_ms(&self) -> u64;
}
