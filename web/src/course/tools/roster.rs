//! The roster in the page of grades: who has not handed in, and the scores for the platform.

use crate::base::words;
use crate::course::files::NamedFile;
use crate::course::parts::{button, card, file_button};
use faultline_teaching::course::{Grade, Gradebook, RefusedFile, Roster, is_submitted_file};
use yew::prelude::*;

/// Whether a file that came with the receipts is meant as the roster.
pub(super) fn is_roster(file: &NamedFile) -> bool {
    let name = file.name.to_ascii_lowercase();
    name.ends_with(".csv") && !name.ends_with(".grades.csv") && !is_submitted_file(&file.name)
}

/// Reads a roster, or says why it was not used.
pub(super) async fn read(file: NamedFile) -> Result<Roster, String> {
    let parse = |bytes: Vec<u8>| Roster::from_bytes(&bytes).map_err(|error| error.to_string());
    file.read().await.and_then(parse).map_err(|reason| {
        let parts = [("file", file.name.as_str().into()), ("reason", reason.into())];
        words::say("page-roster-refused", &parts)
    })
}

/// The card. `choose` gets the file of a new roster, or `None` to remove it. It `is_ready` once all
/// receipts are graded against a roster.
pub(super) fn view(
    book: &Gradebook,
    grades: &[Grade],
    is_ready: bool,
    choose: &Callback<Option<NamedFile>>,
    save: Callback<()>,
) -> Html {
    let roster = book.roster();
    let about = match roster {
        Some(roster) => {
            words::say("page-roster-size", &[("count", roster.students().len().into())])
        }
        None => words::plain("page-roster-about"),
    };
    let missing = roster.map(|roster| roster.without_receipt(grades)).unwrap_or_default();
    let fits = is_ready && book.check_roster().is_ok();
    let (left_out, refusal) = match is_ready.then(|| book.to_import()) {
        Some(Ok(import)) => (Some(import.left_out), None),
        Some(Err(error)) => {
            let id = if fits { "page-roster-no-import" } else { "page-roster-mismatch" };
            (None, Some(words::say(id, &[("reason", error.to_string().into())])))
        }
        None => (None, None),
    };
    let flagged = grades.iter().filter(|grade| grade.is_flagged).count();
    let first_file = choose.reform(|files: Vec<NamedFile>| files.into_iter().next());
    let content = html! {
        <>
            <p aria-live="polite">{ about }</p>
            if let Some(refusal) = refusal {
                <p class="warning" role="alert">{ refusal }</p>
            }
            if flagged > 0 {
                <p class="warning">
                    { words::say("page-roster-flagged", &[("count", flagged.into())]) }
                </p>
            }
            if !missing.is_empty() && fits {
                <details class="course-missing">
                    <summary>
                        { words::say("page-roster-missing", &[("count", missing.len().into())]) }
                    </summary>
                    <ul>{ for missing.iter().map(|name| html! { <li>{ *name }</li> }) }</ul>
                </details>
            }
            { left_out.as_deref().and_then(view_left_out).unwrap_or_default() }
            <div class="course-buttons">
                { file_button("page-roster-choose", false, first_file) }
                if roster.is_some() {
                    { button("page-roster-remove", "", choose.reform(|()| None)) }
                }
                if left_out.is_some() {
                    { button("page-roster-import", "", save) }
                }
            </div>
        </>
    };
    card("page-roster", content)
}

fn view_left_out(files: &[RefusedFile]) -> Option<Html> {
    let row = |it: &RefusedFile| html! { <li><b>{ &it.file }</b>{ ": " }{ &it.reason }</li> };
    (!files.is_empty()).then(|| {
        html! {
            <div class="course-missing">
                <p class="warning">{ words::plain("page-roster-left-out") }</p>
                <ul>{ for files.iter().map(row) }</ul>
            </div>
        }
    })
}
