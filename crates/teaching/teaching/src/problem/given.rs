//! What a problem shows beside its text: tables and figures.

use faultline_kernel::Time;
use faultline_picture::{COLOUR_NAMES, Colour, Picture, Point, Rect, Shape, Subject};
use faultline_scenario::{Error, Scenario};
use faultline_session::{Command, Session, describe};
use std::fmt;
use std::sync::Arc;

/// How many events are played at a time.
const SLICE_EVENTS: u32 = 100_000;

/// Something that a problem shows.
#[derive(Clone, PartialEq, Debug)]
pub enum Given {
    /// A table.
    Table(Table),
    /// A picture.
    Figure(Figure),
}

/// A table. The first cell of each row is its heading, and a row may be shorter than the others.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Table {
    /// What it shows.
    pub caption: String,
    /// The headings of all columns, including the first.
    pub columns: Vec<String>,
    /// The rows.
    pub rows: Vec<Vec<Cell>>,
}

/// A cell of a table.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Cell {
    /// Its text.
    pub text: String,
    /// With a colour it is drawn as a small box, like an entry of a log.
    pub colour: Option<Colour>,
}

/// A picture that is laid out when it is shown, for the width that there is.
#[derive(Clone)]
pub struct Figure {
    /// The same in words, for screen readers and the terminal. Together with the statement and the
    /// tables, it must be enough to solve the problem.
    pub description: String,
    lay_out: Arc<dyn Fn(f32) -> Result<Layout, Error> + Send + Sync>,
}

/// A figure that has been laid out.
#[derive(Clone, PartialEq, Debug)]
pub struct Layout {
    /// The picture. If it is wider than was asked for, the page scrolls it.
    pub picture: Picture,
    /// Where a click names an [item](super::Item) of the answer, by the item's id.
    pub spots: Vec<(String, Rect)>,
}

impl Given {
    /// A table.
    #[must_use]
    pub fn table(caption: String, columns: Vec<String>, rows: Vec<Vec<Cell>>) -> Self {
        Self::Table(Table { caption, columns, rows })
    }

    /// A figure that a function lays out for a width in pixels.
    pub fn figure(
        description: String,
        lay_out: impl Fn(f32) -> Result<Layout, Error> + Send + Sync + 'static,
    ) -> Self {
        Self::Figure(Figure { description, lay_out: Arc::new(lay_out) })
    }

    /// The stage of a scenario at a moment, without its story. Its nodes can be clicked.
    #[must_use]
    pub fn moment(description: String, scenario: &Scenario, at_ms: u64, height: f32) -> Self {
        let mut scenario = Scenario { open_us: None, ..scenario.clone() };
        scenario.remove_descriptions();
        let json = scenario.to_json();
        Self::figure(description, move |width| {
            let mut session = Session::open(Scenario::from_json(&json)?)?;
            while session.work(SLICE_EVENTS) {}
            session.apply(Command::RunTo(Time(at_ms * 1_000)))?;
            while session.work(SLICE_EVENTS) {}
            Ok(Layout::with_nodes(describe::picture(&session, Point::new(width, height))))
        })
    }
}

impl Cell {
    /// A cell with plain text.
    pub fn plain(text: impl ToString) -> Self {
        Self { text: text.to_string(), colour: None }
    }

    /// A box in the colour that pictures give to this term, ballot or version.
    pub(crate) fn hued(text: impl ToString, hue: u64) -> Self {
        Self { text: text.to_string(), colour: Some(Colour::Hue((hue % 6) as u8)) }
    }

    /// A value such as `blue`, in the colour that it names.
    #[must_use]
    pub(crate) fn named_colour(value: &str) -> Self {
        let named = (0..).zip(COLOUR_NAMES).find(|(_, name)| *name == value);
        Self {
            text: faultline_scenario::words::data(value),
            colour: named.map(|(index, _)| Colour::Named(index)),
        }
    }
}

impl Figure {
    /// Lays it out for a width in pixels.
    ///
    /// # Errors
    /// If the protocol is not loaded.
    pub fn lay_out(&self, width: f32) -> Result<Layout, Error> {
        (self.lay_out)(width)
    }
}

impl PartialEq for Figure {
    fn eq(&self, other: &Self) -> bool {
        self.description == other.description
    }
}

impl fmt::Debug for Figure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.description)
    }
}

impl Layout {
    /// A picture whose spots are the outlines of its nodes.
    fn with_nodes(picture: Picture) -> Self {
        let mut spots: Vec<(String, Rect)> = Vec::new();
        for mark in &picture.marks {
            if let (Subject::Node(node), Some(Shape::Box(outline, ..))) =
                (mark.subject, mark.shapes.first())
                && spots.iter().all(|(id, _)| *id != node.to_string())
            {
                spots.push((node.to_string(), *outline));
            }
        }
        Self { picture, spots }
    }
}
