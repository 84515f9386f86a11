//! The form *Markdown*: a run as the text of its script, for a site, for notes or for HTML.

use super::CopyField;
use super::address::length_warning;
use super::frame::{Frame, reach_warning};
use super::pane::{actions, address_of, preview, radios, saved, setting, use_made};
use super::run::{Run, RunProps};
use crate::base::words;
use crate::browser::chunk::chunk;
use crate::browser::run_chunks::load_protocol;
use crate::browser::{loader, page_url};
use crate::dialog::documents;
use crate::dialog::manual;
use crate::dialog::typeface::with_typeface;
use crate::opening::banners::not_loaded;
use crate::opening::{local_files, script_player};
use faultline_lab::drawing::{StoryOptions, Theme};
use faultline_scenario::export_text::{file_name, xml_text};
use faultline_scenario::script;
use faultline_session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// What stands for the site where this page is not hosted.
const EXAMPLE_SITE: &str = "https://example.org/faultline/";
/// How many lines of the text are seen at once.
const ROWS: u32 = 6;

#[derive(Clone, Copy, PartialEq)]
enum Destination {
    Site,
    /// Markdown that is shown without running scripts.
    Notes,
    Html,
}

const DESTINATIONS: [(Destination, &str); 3] = [
    (Destination::Site, "page-share-form-markdown"),
    (Destination::Notes, "page-share-form-github"),
    (Destination::Html, "page-share-form-element"),
];

/// A run as a script.
#[derive(PartialEq)]
pub(crate) struct Written {
    text: String,
    /// Sentences about what the script lacks.
    lacks: Vec<String>,
    /// That of a link to the script.
    fragment: String,
    has_captions: bool,
}

impl Written {
    fn new(text: &str, lacks: Vec<String>, has_captions: bool) -> Self {
        let fragment = script::link(text);
        Self { text: text.trim_end().to_owned(), lacks, fragment, has_captions }
    }
}

type Writer = fn(&Session) -> Result<Written, String>;

static WRITER: Writer = |session| {
    let written = faultline_lab::writing::write_down(session).map_err(|it| it.to_string())?;
    Ok(Written::new(&written.text, written.lacks, true))
};

chunk!(
    markdown_writer,
    crate::dialog::share::markdown::WRITER,
    crate::dialog::share::markdown::Writer
);

async fn write(run: Rc<Run>) -> Result<Written, String> {
    if let Some(text) = run.unchanged_script() {
        return Ok(Written::new(&text, Vec::new(), !run.here.steps.is_empty()));
    }
    let lab = run.lab().ok_or_else(not_loaded)?;
    let is_loaded = markdown_writer::load().await
        && script_player::load().await
        && load_protocol(lab.read(|session| session.timeline().protocol())).await;
    let writer = is_loaded.then(markdown_writer::loaded).flatten().ok_or_else(not_loaded)?;
    lab.read(writer)
}

#[component]
pub(super) fn MarkdownForm(props: &RunProps) -> Html {
    let chosen = use_state(|| 0);
    let written = use_made((), write(Rc::clone(&props.run)));
    let Some(Ok(written)) = written else {
        let advice = |reason| [reason, words::plain("page-share-use-files")].join(" ");
        return preview(written.and_then(Result::err).map(advice).map(Err));
    };
    let names = DESTINATIONS.map(|(_, word)| words::plain(word));
    // A fenced block waits at its first caption.
    let waits = written.has_captions && DESTINATIONS[*chosen].0 == Destination::Site;
    let query = if waits { "?figure=1&autoplay=0" } else { "?figure=1" };
    let live = |label: &str, text: String| {
        html! {
            <>
                <CopyField label={words::plain(label)} {text} rows={ROWS} />
                { view_setup() }
                <Frame fragment={written.fragment.clone()} {query}
                    send={props.form.send.clone()} />
                { actions(&Ok(String::new()), props.edit_button(), Html::default()) }
            </>
        }
    };
    let content = match DESTINATIONS[*chosen].0 {
        Destination::Site => live("page-share-fence", fenced(&written.text)),
        Destination::Html => live("page-share-element", element(&written.text, &props.run.title())),
        Destination::Notes => html! { <ForNotes of={props.clone()} written={written.clone()} /> },
    };
    html! {
        <>
            { radios("page-share-form", &names, *chosen, &setting(&chosen)) }
            { props.part_note() }
            <>{ for written.lacks.iter().map(|text| html! { <p class="warning">{ text }</p> }) }</>
            { content }
        </>
    }
}

/// How the text becomes a figure. A classic script loads from another origin whatever headers its
/// server sends.
fn view_setup() -> Html {
    let page = page_url::share_url("", "");
    let folder = page.rfind('/').map(|slash| &page[..=slash]).filter(|_| !loader::is_single_file());
    let site = xml_text(folder.unwrap_or(EXAMPLE_SITE));
    let text = format!("<script defer src=\"{site}fault-line.classic.js\"></script>");
    html! {
        <details class="share-more">
            <summary>{ words::plain("page-share-setup") }</summary>
            <CopyField label={words::plain("page-share-script-tag")} {text} rows=2 />
            if folder.is_none() {
                <p class="warning">{ words::plain("page-share-needs-site") }</p>
            } else {
                { reach_warning() }
            }
            if manual::is_there() {
                <a href={manual::MARKDOWN} target="_blank">{ words::plain("page-help-manual") }</a>
            }
        </details>
    }
}

#[derive(Properties, PartialEq)]
struct NotesProps {
    of: RunProps,
    written: Rc<Written>,
}

/// Where no script runs, the strip takes the place of the figure, and links to it.
#[component]
fn ForNotes(NotesProps { of, written }: &NotesProps) -> Html {
    let (run, outcome) = (Rc::clone(&of.run), use_state(|| Ok(String::new())));
    let strip = use_made((), async move {
        let story = run.story().await?;
        let strip = (documents::load().await?.story)(story, StoryOptions::default()).await?;
        Ok(with_typeface(&strip.svg(Theme::Light.into())).await)
    });
    let title = of.run.title();
    let (name, url) = (file_name(&title, ".svg"), page_url::share_url(&written.fragment, ""));
    let text = [fenced(&written.text), linked_picture(&title, &name, &url)].join("\n\n");
    let onclick = strip.clone().and_then(Result::ok).map(|svg| {
        setting(&outcome).reform(move |_: MouseEvent| saved(&name, local_files::save(&name, &svg)))
    });
    let disabled = onclick.is_none();
    let save = html! {
        <button type="button" class="primary-button" {disabled} {onclick}>
            { words::plain("page-share-picture") }
        </button>
    };
    let image = |svg: Rc<String>| html! { <img class="long" src={address_of(&svg)} alt={title} /> };
    html! {
        <>
            <CopyField label={words::plain("page-share-github")} {text} rows={ROWS} />
            <p>{ words::plain("page-share-picture-place") }</p>
            { reach_warning() }
            { length_warning(&url) }
            { preview(strip.map(|strip| strip.map(image))) }
            { actions(&outcome, of.edit_button(), save) }
        </>
    }
}

/// The fence is longer than any in the script.
fn fenced(script: &str) -> String {
    let longest = script.split(|letter| letter != '`').map(str::len).max().unwrap_or_default();
    let fence = "`".repeat(longest.max(2) + 1);
    format!("{fence}faultline\n{script}\n{fence}")
}

/// The element removes the backslashes that keep a caption from ending the `<script>`.
fn element(script: &str, title: &str) -> String {
    let script = script.replace("</", "<\\/").replace("<!", "<\\!");
    let lines: String = script.lines().flat_map(|line| ["    ", line, "\n"]).collect();
    format!(
        "<fault-line label=\"{}\">\n  <script type=\"text/faultline\">\n{lines}  </script>\n\
         </fault-line>",
        xml_text(title)
    )
}

fn linked_picture(title: &str, picture: &str, url: &str) -> String {
    let title = title.replace('\\', "\\\\").replace('[', "\\[").replace(']', "\\]");
    let url = url.replace('(', "%28").replace(')', "%29");
    format!("[![{title}]({picture})]({url})")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_caption_ends_the_block_that_it_is_in() {
        assert_eq!(fenced("> ```x```"), "````faultline\n> ```x```\n````");
        assert_eq!(element("> </script>", "A").matches("</script>").count(), 1);
        assert_eq!(linked_picture("[1]", "a.svg", "#(a)"), r"[![\[1\]](a.svg)](#%28a%29)");
    }
}
