//! Writes into the page's single HTML file what it opens.
//!
//! `cargo xtask build` leaves that file in `dist/faultline.html`. Its slot is an element with JSON,
//! which is no script, so that the hashes of its content security policy stay right.

use faultline_scenario::words::{language, translated};

const SLOT_START: &str = r#"<script id="faultline-opens" type="application/json">"#;
const RECORDING_START: &str = r#"<script id="faultline-recording" type="application/json">"#;
const SLOT_END: &str = "</script>";

/// What a single file opens. Whatever is empty is as in the site.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Opens<'a> {
    /// The fragment of a link, such as `p=raft&n=3`.
    pub fragment: &'a str,
    /// Options of the address, such as `embed=1&theme=dark`.
    pub options: &'a str,
    /// The title of the browser's tab, until what is opened names it.
    pub title: &'a str,
}

/// The single file `page`, which now opens this and no longer what it opened before. `None` if
/// `page` is no such file. It opens in the language of this thread, unless the options name one.
///
/// ```
/// use faultline_lab::single_file::{Opens, fill};
///
/// let page = r#"<script id="faultline-opens" type="application/json">{}</script>"#;
/// let filled = fill(page, &Opens { fragment: "p=paxos", ..Opens::default() });
/// assert!(filled.is_some_and(|page| page.contains(r#""fragment":"p=paxos""#)));
/// ```
#[must_use]
pub fn fill(page: &str, opens: &Opens<'_>) -> Option<String> {
    let (before, slot) = page.split_once(SLOT_START)?;
    let (_, after) = slot.split_once(SLOT_END)?;
    let options = with_language(opens.options.trim_start_matches('?'));
    let [fragment, options, title] =
        [opens.fragment.trim_start_matches('#'), &options, translated(opens.title)].map(quoted);
    let json = ["{\"fragment\":", &fragment, ",\"options\":", &options, ",\"title\":", &title, "}"];
    Some([before, SLOT_START, &json.concat(), SLOT_END, after].concat())
}

/// Options of the address with the language of this thread behind them, unless that is English.
#[must_use]
pub fn with_language(options: &str) -> String {
    let Some(language) = language() else { return options.to_owned() };
    [options, if options.is_empty() { "lang=" } else { "&lang=" }, language.tag()].concat()
}

/// The single file `page` with the JSON of a recording, which the fragment `p=recording` opens.
/// `None` if `page` is no such file.
#[must_use]
pub fn with_recording(page: &str, json: &str) -> Option<String> {
    let (before, rest) = page.split_at(page.find(SLOT_START)?);
    // In JSON the sign occurs only within strings.
    let json = json.replace('<', "\\u003c");
    Some([before, RECORDING_START, &json, SLOT_END, rest].concat())
}

/// A string of JSON in ASCII, with nothing in it that ends its element or begins a comment.
fn quoted(text: &str) -> String {
    let mut json = String::from('"');
    for unit in text.encode_utf16() {
        match u8::try_from(unit) {
            Ok(byte @ b' '..=b'~') if !b"\"\\<".contains(&byte) => json.push(char::from(byte)),
            _ => {
                json.push_str("\\u");
                let digit = |shift: u32| char::from_digit(u32::from(unit) >> shift & 15, 16);
                json.extend([12, 8, 4, 0].into_iter().filter_map(digit));
            }
        }
    }
    json + "\""
}

#[cfg(test)]
mod tests {
    use super::*;

    fn page(slot: &str) -> String {
        ["<head>", SLOT_START, slot, SLOT_END, "<script>start()</script>"].concat()
    }

    #[test]
    fn any_text_stays_text_in_the_slot() {
        let title = "</script><!-- \"Выборы\" \\ \u{1f600}\n\u{0}\u{2028}";
        let opens = Opens { fragment: "#p=raft&n=3", options: "?embed=1", title };
        let filled = fill(&page("{}"), &opens).unwrap();
        let (_, slot) = filled.split_once(SLOT_START).unwrap();
        let (json, _) = slot.split_once('<').unwrap();
        assert_eq!(filled, page(json));
        let wanted =
            serde_json::json!({ "fragment": "p=raft&n=3", "options": "embed=1", "title": title });
        assert_eq!(serde_json::from_str::<serde_json::Value>(json).unwrap(), wanted);
    }

    #[test]
    fn a_filled_file_is_filled_like_an_empty_one() {
        let first = fill(&page("{}"), &Opens { title: "</script>", ..Opens::default() }).unwrap();
        let opens = Opens { fragment: "p=echo", ..Opens::default() };
        assert_eq!(fill(&first, &opens), fill(&page("{}"), &opens));
    }

    #[test]
    fn another_page_is_not_filled() {
        assert_eq!(fill("<h1>Not found</h1>", &Opens::default()), None);
        assert_eq!(fill(SLOT_START, &Opens::default()), None);
    }
}
