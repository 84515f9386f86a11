//! The code of figures. The first load of the page has only that of grids, and the others come with
//! the first protocol that is loaded. The sequence diagram comes when it is shown, and the code
//! that points at things comes with a story or a protocol.

use super::run_reader::RunReader;
use super::{Direction, Point, sequence};
use faultline_kernel::illustration::Figure;
use faultline_picture::internal::{Drawn, EXPLAINING, Explaining, ShownRun};
use std::sync::OnceLock;

/// The figures that can be drawn.
pub(crate) struct PictureKit {
    pub(crate) figure: fn(&Figure) -> Option<&dyn Drawn>,
    explaining: Option<&'static Explaining>,
}

pub(crate) static ALL_FIGURES: PictureKit = PictureKit {
    figure: |figure| match figure {
        Figure::Grid(grid) => Some(grid),
        Figure::Chart(chart) => Some(chart),
        Figure::Histogram(histogram) => Some(histogram),
        Figure::Bars(bars) => Some(bars),
        Figure::Lanes(lanes) => Some(lanes),
        Figure::KeyRing(ring) => Some(ring),
        Figure::Tree(tree) => Some(tree),
        _ => None,
    },
    explaining: Some(&EXPLAINING),
};

#[cfg(feature = "chunks")]
pub(crate) static GRIDS_ONLY: PictureKit = PictureKit {
    figure: |figure| match figure {
        Figure::Grid(grid) => Some(grid),
        _ => None,
    },
    explaining: None,
};

/// The code that reads the figure of the view `sequence`, for a stage of some size.
type SequenceView =
    fn(&RunReader<'_>, &mut ShownRun<'_>, Direction<'_>, Point) -> Option<Box<dyn Drawn>>;

static ENABLED: OnceLock<SequenceView> = OnceLock::new();

/// Lets the page show the sequence diagram as a view. The chunk that calls this has its code, and
/// every other program has that from the start.
pub fn enable_sequence_view() {
    ENABLED.get_or_init(|| sequence::as_view);
}

pub(super) fn sequence_view() -> Option<SequenceView> {
    #[cfg(not(feature = "chunks"))]
    enable_sequence_view();
    ENABLED.get().copied()
}

static POINTING: OnceLock<&Explaining> = OnceLock::new();

/// Lets the page draw what the steps of a story point at, even if it has loaded no protocol.
pub fn enable_pointing() {
    POINTING.get_or_init(|| &EXPLAINING);
}

/// Whether the page has to call [`enable_pointing`] for the stories of a protocol. All but the
/// first bring that code along.
#[must_use]
pub fn needs_pointing(protocol: &str) -> bool {
    protocol == crate::sources::library::first_protocol()
}

pub(super) fn explaining(kit: Option<&PictureKit>) -> &'static Explaining {
    #[cfg(not(feature = "chunks"))]
    enable_pointing();
    kit.and_then(|kit| kit.explaining).or(POINTING.get().copied()).unwrap_or(&Explaining::NONE)
}
