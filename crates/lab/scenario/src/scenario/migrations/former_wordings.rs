//! The wording of commit 4c887e09, which targets of the form `PART:TEXT` mean for good.

use crate::catalogue::protocol_catalogue;
use crate::catalogue::words::{self, TextArgument};

/// The message of `former_wordings.ftl` with this id, if the protocol is loaded and has one.
pub fn if_reworded(protocol: &str, id: &str, arguments: &[(&str, TextArgument)]) -> Option<String> {
    let bundle = protocol_catalogue::entry(protocol)?.bundle()?;
    words::say_from(bundle.former_words, id, arguments)
}
