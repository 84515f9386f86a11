//! The code of figures and cards. The first load of the page has only the graph, and these come
//! with the first protocol that is loaded.

use super::run_reader::RunReader;
use faultline_kernel::illustration::{Figure, FigurePlace, ViewSubject};
use faultline_picture::internal::{Drawn, History, ShownRun, lay_out};
use faultline_picture::{Picture, Point};

type Layout = fn(&RunReader<'_>, &mut ShownRun<'_>, Point) -> Picture;

/// The figures that can be drawn.
pub(crate) struct PictureKit {
    pub(crate) figure: fn(&Figure) -> Option<&dyn Drawn>,
    /// Lays out every view but the graph.
    pub(crate) cards: Option<Layout>,
    /// The past of the run, which the graph of discs does not read.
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
    cards: Some(|reader, run, size| {
        if run.direction.remark.is_some() && run.direction.steps.is_empty() {
            keep_to_present(reader, run);
        }
        lay_out(run, reader.figure(run), size)
    }),
    history: Some(|reader| reader),
};

/// In the playground of a protocol that has the graph, a table stands beside that graph, and only
/// a timeline draws the messages of the past.
fn keep_to_present(reader: &RunReader<'_>, run: &mut ShownRun<'_>) {
    if run.direction.view.is_empty() {
        return;
    }
    let mut usual = reader.illustrate("", &ViewSubject::default());
    let Some(graph) = &mut usual.graph else { return };
    let view = &mut run.illustration;
    match (&view.figure, view.figure_place) {
        // Beside the head of a lane, a callout would seem to be about the start of the run.
        (Some(Figure::Lanes(_)), FigurePlace::Alone) => {
            if let Some(remark) = &mut run.direction.remark {
                remark.words = None;
            }
        }
        (Some(Figure::Grid(grid)), FigurePlace::Right(_) | FigurePlace::Below(_)) => {
            graph.key.retain(|look| grid.key.iter().all(|other| other.text != look.text));
            (usual.figure, usual.figure_place) = (view.figure.take(), view.figure_place);
            usual.groups_by_side = view.groups_by_side;
            *view = usual;
        }
        _ => {}
    }
}

#[cfg(feature = "chunks")]
pub(crate) static GRAPH_ONLY: PictureKit =
    PictureKit { figure: |_| None, cards: None, history: None };
