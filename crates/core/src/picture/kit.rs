//! The code of figures and cards. The first load of the page has only the graph, and these come
//! with the first protocol that is loaded.

use super::direction::Direction;
use super::run_reader::RunReader;
use faultline_kernel::illustration::Figure;
use faultline_picture::internal::{Drawn, History, ShownRun, lay_out};
use faultline_picture::{Picture, Point};

type Layout = fn(&RunReader<'_>, &mut ShownRun<'_>, Direction<'_>, Point) -> Picture;

/// The figures that can be drawn.
pub(crate) struct PictureKit {
    pub(crate) figure: fn(&Figure) -> Option<&dyn Drawn>,
    /// Lays out every view but the graph.
    pub(crate) cards: Option<Layout>,
    /// The past of the run, which only lanes read.
    pub(crate) history: Option<for<'a> fn(&'a RunReader<'a>) -> &'a dyn History>,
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
    cards: Some(|reader, run, direction, size| {
        if let Some(remark) = direction.remark {
            run.evidence = reader.evidence(remark, run.direction.is_followed);
        }
        lay_out(run, reader.figure(run), size)
    }),
    history: Some(|reader| reader),
};

#[cfg(feature = "chunks")]
pub(crate) static GRAPH_ONLY: PictureKit =
    PictureKit { figure: |_| None, cards: None, history: None };
