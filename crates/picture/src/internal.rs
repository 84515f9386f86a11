//! What `faultline-lab` needs of the layout. This module is not part of the compatibility promise:
//! any release may change it. The types that the lab exports keep their paths there.

use crate::base::font::Font;
use crate::base::geometry::Point;
use crate::base::shapes::{Colour, Mark, Paint, Picture, Shape, Subject};

pub use crate::base::icons::all_icons;
pub use crate::base::numbers::decimal;
pub use crate::base::scripts::{count_words, is_ideographic};
pub use crate::base::text_line::{TextLine, is_right_to_left, line_of};
pub use crate::caption::with_caption;
pub use crate::figure::Drawn;
pub use crate::graph::message_words::last_of_batch;
pub use crate::graph::table::graph_table;
pub use crate::input::clients::{
    Answer, ClientEvent, ClientEventKind, Exchange, Request, RequestState, SceneClient,
};
pub use crate::input::declaration::Declaration;
pub use crate::input::direction::{Direction, PLACE_MAX, Remark, Step, StoryPosition, WordsPlace};
pub use crate::input::hidden::{
    HIDDEN_BRIEF, HIDDEN_FIELD, HIDDEN_LABEL, HIDDEN_MESSAGE, Hidden, KEPT_LANE,
};
pub use crate::input::labels::Labels;
pub use crate::input::scene::{
    Countdown, CutLink, LinkKind, MessageState, Moment, QUEUE_AT, Scene, SceneMessage, SceneNode,
};
pub use crate::input::shown_run::{ShownRun, Site, Violation};
pub use crate::input::source::{
    Argument, Carried, Ending, History, Incident, IncidentKind, Relatives, Sending, Source,
    Statement, StatementKind,
};
pub use crate::input::space_time::{
    Arrow, ArrowEnd, EventMark, NodeSegment, SpaceTime, side_after,
};
pub use crate::input::target::{Part, Place, Target};
pub use crate::pointing::listing::possible_targets;
pub use crate::stage::{complete, declare, lay_out};

/// The font of this size and weight.
#[must_use]
pub const fn font(size: f32, is_bold: bool) -> Font {
    Font { size, is_bold }
}

/// The width of a text in a font.
#[must_use]
pub fn text_width(font: Font, text: &str) -> f32 {
    font.width(text)
}

/// The lines of a text. A word that is too long for a line goes on in the next one.
#[must_use]
pub fn wrap(font: Font, text: &str, width_max: f32) -> Vec<String> {
    font.wrap_anywhere(text, width_max)
}

/// The paint of a line.
#[must_use]
pub fn line(colour: Colour, width: f32) -> Paint {
    Paint::line(colour, width)
}

/// The paint of an area, which is invisible without a colour.
#[must_use]
pub fn area(fill: Option<Colour>) -> Paint {
    Paint { fill, ..Paint::default() }
}

/// The paint of the line between the sides of a partition.
#[must_use]
pub fn wall() -> Paint {
    crate::signs::wall_paint()
}

/// A picture of this size without any marks.
#[must_use]
pub fn empty_picture(size: Point) -> Picture {
    Picture { size, ..Picture::default() }
}

/// A mark with these shapes.
#[must_use]
pub fn mark(subject: Subject, shapes: Vec<Shape>) -> Mark {
    Mark::new(subject, shapes)
}
