//! The styles with which the tabs, the cards and the views show the data of a run.

use crate::browser::mount_page;
use std::sync::Once;

/// Whatever shows a table, a log cell or an event calls this before.
pub(crate) fn add_styles() {
    static STYLES: Once = Once::new();
    STYLES.call_once(|| drop(mount_page::add_styles(include_str!("run-data.css"))));
}
