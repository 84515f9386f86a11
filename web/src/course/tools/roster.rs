//! The roster in the page of grades: what it is for, and which students have not handed in.

use crate::base::words;
use crate::course::files::NamedFile;
use crate::course::parts::{button, card, file_button};
use faultline_lab::course::{Grade, Roster, is_submitted_file};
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

/// The card. `choose` gets the file of a new roster, or `None` to remove it.
pub(super) fn view(
    roster: Option<&Roster>,
    grades: &[Grade],
    choose: &Callback<Option<NamedFile>>,
) -> Html {
    let about = match roster {
        Some(roster) => {
            words::say("page-roster-size", &[("count", roster.students().len().into())])
        }
        None => words::plain("page-roster-about"),
    };
    let missing = roster.map(|roster| roster.without_receipt(grades)).unwrap_or_default();
    let flagged = grades.iter().filter(|grade| grade.is_flagged).count();
    let first_file = choose.reform(|files: Vec<NamedFile>| files.into_iter().next());
    let content = html! {
        <>
            <p aria-live="polite">{ about }</p>
            if flagged > 0 {
                <p class="warning">
                    { words::say("page-roster-flagged", &[("count", flagged.into())]) }
                </p>
            }
            if !missing.is_empty() && !grades.is_empty() {
                <details class="course-missing">
                    <summary>
                        { words::say("page-roster-missing", &[("count", missing.len().into())]) }
                    </summary>
                    <ul>{ for missing.iter().map(|name| html! { <li>{ *name }</li> }) }</ul>
                </details>
            }
            <div class="course-buttons">
                { file_button("page-roster-choose", false, first_file) }
                if roster.is_some() {
                    { button("page-roster-remove", "", choose.reform(|()| None)) }
                }
            </div>
        </>
    };
    card("page-roster", content)
}
