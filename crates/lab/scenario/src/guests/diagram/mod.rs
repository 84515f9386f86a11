//! Space-time diagrams that users draw or type: see `docs/diagrams.md`.
//!
//! A diagram is a scenario of the protocol `diagram`, whose `program` is the text. So links, files,
//! stories and courses carry it like any other. Its texts come with that protocol, which the page
//! has to load first. Users store the text, so its format must stay readable.

mod clocks;
mod model;
mod reading;
mod sequence;
mod writing;
mod editing;
mod explaining;
mod figure;
mod protocol;
pub(crate) mod entry;
mod stories;

pub use editing::{Edit, Spot};
pub use model::{Ask, Clock, Diagram, Event, Message};
pub use protocol::BEYOND_CUT;
pub use reading::TextError;

use crate::catalogue::words;
use crate::{Error, Scenario};

/// The id of the protocol.
pub const PROTOCOL: &str = "diagram";
/// The link that opens the editor with an example.
pub const LINK: &str = "p=diagram";

/// The scenario that shows the diagram with this text.
///
/// # Errors
/// What is wrong with the text, or that the protocol is not loaded.
pub fn scenario(text: &str) -> Result<Scenario, Error> {
    let (plain, title) = (Scenario::plain(PROTOCOL, 1)?, Diagram::read(text)?.title);
    let untitled = || words::plain("diagram-untitled");
    let title = if title.is_empty() { words::in_english(untitled) } else { title };
    Ok(Scenario { title, program: text.to_owned(), ..plain })
}

/// The JSON of a scenario file with this diagram. The protocol need not be loaded.
#[must_use]
pub fn file(text: &str) -> String {
    crate::sources::scenario_file::diagrams::value_of(text).to_string()
}
