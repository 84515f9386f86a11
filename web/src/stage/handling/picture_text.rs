//! The picture as text for screen readers: what the nodes hold, the clients, and the figure.

use crate::base::words;
use crate::browser::run_chunks::loaded_figures;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use faultline_picture::{CardPart, Mark, Point, RequestState, Shape, Subject};
use faultline_session::{DisplayState, RequestRow, Session, describe};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// The stage for which the texts are laid out: on the screen, a small one leaves rows out.
const SIZE: Point = Point::new(1_400.0, 900.0);
/// How many requests are told, and how many nodes and rows of the table.
const REQUESTS_MAX: usize = 3;
const ROWS_MAX: usize = 120;
/// For how many milliseconds a moment is shown before it is put into words.
const REST_MS: u32 = 100;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    /// The moment; `None` while the run plays, when no text would stay long enough to be read.
    pub(super) shown: Option<ViewVersion>,
}

/// The text takes a second layout, so it follows once the reader has stayed at a moment.
#[component]
pub(super) fn PictureText(props: &Props) -> Html {
    let written = use_state(|| (None, Html::default()));
    let (lab, write) = (props.lab.clone(), written.setter());
    use_effect_with(props.shown, move |&shown| {
        let timer = match shown {
            Some(_) => {
                Some(Timeout::new(REST_MS, move || write.set((shown, lab.read_displayed(view)))))
            }
            None => {
                write.set((None, Html::default()));
                None
            }
        };
        move || drop(timer)
    });
    let (version, text) = &*written;
    html! {
        <div class="visually-hidden" aria-busy={(*version != props.shown).to_string()}>
            { text.clone() }
        </div>
    }
}

fn view(session: &Session, display: &DisplayState) -> Html {
    let picture = describe::picture_with(session, display, loaded_figures(), SIZE);
    let mut nodes = 0;
    // The other nodes have their buttons, which say enough.
    let is_listed = |mark: &&Mark| {
        let is_node = matches!(mark.subject, Subject::Node(_));
        nodes += usize::from(is_node);
        !is_node || nodes <= ROWS_MAX
    };
    let lines: Vec<String> = picture.marks.iter().filter(is_listed).filter_map(line).collect();
    let requests = describe::latest_requests(session.timeline(), REQUESTS_MAX);
    html! {
        <>
            { list("page-picture-words", lines) }
            { list("page-clients", requests.into_iter().map(request).collect()) }
            { table(&describe::figure_table(session, display, loaded_figures())) }
        </>
    }
}

/// The texts of a card, a partition, a violation or a callout. A disc has only its id.
fn line(mark: &Mark) -> Option<String> {
    let (separator, texts_min) = match mark.subject {
        Subject::Node(_) => (", ", 2),
        Subject::Violation | Subject::Pointer => (" ", 1),
        Subject::Partition | Subject::Client(_) => (", ", 1),
        _ => return None,
    };
    let texts = mark.shapes.iter().filter_map(|shape| match shape {
        // The indexes of a log say nothing when they are read aloud.
        Shape::Text(rect, ..) if mark.part_at(rect.centre()) == Some(CardPart::Index) => None,
        Shape::Text(_, text, font, _) => Some((text.as_str(), font.size)),
        _ => None,
    });
    let largest = texts.clone().map(|(_, size)| size).fold(0.0, f32::max);
    let name = texts.clone().position(|(_, size)| size >= largest)?;
    let mut texts: Vec<&str> = texts.map(|(text, _)| text).collect();
    // The name comes first, though its id or its chip is drawn before it.
    texts[..=name].rotate_right(1);
    (texts.len() >= texts_min).then(|| texts.join(separator))
}

fn request(row: RequestRow) -> String {
    let outcome = match row.state {
        RequestState::Waiting => words::plain("page-client-waits"),
        RequestState::Answered(_) => row.answer,
        // The sentence says that the node is down.
        RequestState::Refused => return row.text,
        RequestState::GivenUp => words::plain("page-client-gave-up"),
    };
    [row.text, outcome].join(" ")
}

fn list(name: &str, lines: Vec<String>) -> Html {
    html! {
        <ul aria-label={words::plain(name)} hidden={lines.is_empty()}>
            { for lines.into_iter().map(|line| html! { <li>{ line }</li> }) }
        </ul>
    }
}

fn table(rows: &[Vec<String>]) -> Html {
    let Some((headings, rows)) = rows.split_first() else { return Html::default() };
    let cell = |scope: Option<&'static str>, text: &String| match scope {
        Some(scope) if !text.is_empty() => html! { <th {scope}>{ text }</th> },
        _ => html! { <td>{ text }</td> },
    };
    let row = |row: &Vec<String>| {
        let cells = row.iter().enumerate().map(|(at, text)| cell((at == 0).then_some("row"), text));
        html! { <tr>{ for cells }</tr> }
    };
    html! {
        <>
            <table aria-label={words::plain("page-figure")}>
                <thead><tr>{ for headings.iter().map(|text| cell(Some("col"), text)) }</tr></thead>
                <tbody>{ for rows.iter().take(ROWS_MAX).map(row) }</tbody>
            </table>
            { words::and_more(rows.len().saturating_sub(ROWS_MAX)) }
        </>
    }
}
