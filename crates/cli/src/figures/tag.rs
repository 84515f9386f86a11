//! Adds the script tag to the head of a page. Every other byte stays, whatever the encoding.

use super::PICTURES;
use super::pages::Page;
use super::tree::tokens;
use crate::out::CliError;
use encoding_rs::{Encoding, UTF_16BE, UTF_16LE};
use faultline_scenario::likely_encoding;
use html5gum::{StartTag, Token};
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use std::borrow::Cow;
use std::ops::Range;
use std::path::Path;

/// The attribute that marks the tag as ours, and names the folder of the pictures.
const MARK: &str = "data-faultline-figures";
pub(super) const SCRIPT: &str = "fault-line.classic.js";
/// What must not be in a URL inside an attribute.
const ESCAPED: &AsciiSet = &CONTROLS.add(b' ').add(b'"').add(b'<').add(b'>').add(b'&');

/// Where the pages find our files.
pub(super) struct Locations {
    /// Our folder in the site.
    pub(super) into: String,
    /// The URL of a hosted Faultline.
    pub(super) site: Option<String>,
    /// The URL of the site itself. Without it, the URLs in a tag are relative.
    pub(super) base: Option<String>,
}

/// What the beginning of a page says.
pub(super) struct Head {
    /// The encoding in which a browser reads the page.
    pub(super) encoding: &'static Encoding,
    pub(super) declares_encoding: bool,
    /// Its content security policies.
    pub(super) policies: Vec<String>,
    pub(super) is_whole_page: bool,
    /// Whether the page is Faultline itself.
    pub(super) is_faultline: bool,
    /// The offset at which the tag belongs.
    position: usize,
    /// The bytes of an earlier tag, or none. They are not before `position`.
    earlier: Range<usize>,
}

impl Head {
    pub(super) fn of(page: &[u8]) -> Self {
        let (marked, start) = Encoding::for_bom(page).unzip();
        let start = start.unwrap_or_default();
        let (units, unit_bytes) = narrowed(&page[start..], marked);
        let (mut is_whole_page, mut is_faultline, mut declared) = (false, false, None);
        let (mut end, mut before, mut earlier) = (0, None, None);
        let (mut tokens, mut policies) = (tokens(&units).flatten(), Vec::new());
        while let Some(token) = tokens.next() {
            let tag = match token {
                Token::StartTag(tag) => tag,
                Token::Doctype(doctype) => {
                    (is_whole_page, end) = (true, doctype.span.end);
                    continue;
                }
                Token::String(text) if !text.trim_ascii().is_empty() => break,
                _ => continue,
            };
            is_whole_page |= matches!(&tag.name[..], b"html" | b"head" | b"body" | b"title");
            end = match &tag.name[..] {
                b"html" | b"head" | b"meta" | b"link" | b"base" => tag.span.end,
                b"title" | b"script" | b"style" | b"noscript" => {
                    let last = tokens.find(|token| matches!(token, Token::EndTag(_)));
                    let Some(Token::EndTag(last)) = last else { break };
                    last.span.end
                }
                _ => break,
            };
            match &tag.name[..] {
                // After it, the tag's URL would no longer be relative to the page.
                b"base" => before = before.or(Some(tag.span.start)),
                b"script" if attribute(&tag, MARK).is_some() => earlier = Some(tag.span.start..end),
                // The first tag defines the element, and the author's may name another host.
                b"script" if loads_element(&tag) => before = before.or(Some(tag.span.start)),
                b"meta" => {
                    declared = declared.or_else(|| declared_encoding(&tag));
                    let content = attribute(&tag, "content").unwrap_or_default();
                    is_faultline |= content.starts_with("en,English|");
                    let header = attribute(&tag, "http-equiv").unwrap_or_default();
                    if header.eq_ignore_ascii_case("content-security-policy") {
                        policies.push(content.into_owned());
                    }
                }
                _ => {}
            }
        }
        let earlier = earlier.unwrap_or(end..end);
        let offset = |units: usize| start + units * unit_bytes;
        Self {
            encoding: marked.or(declared).unwrap_or_else(|| likely_encoding(page)),
            declares_encoding: marked.or(declared).is_some(),
            policies,
            is_whole_page,
            is_faultline,
            position: offset(before.unwrap_or(end).min(earlier.start)),
            earlier: offset(earlier.start)..offset(earlier.end),
        }
    }
}

/// A page with one byte for each of its code units, and how many bytes a unit has in the file.
fn narrowed<'a>(page: &'a [u8], encoding: Option<&Encoding>) -> (Cow<'a, [u8]>, usize) {
    let read: fn([u8; 2]) -> u16 = match encoding {
        Some(encoding) if encoding == UTF_16LE => u16::from_le_bytes,
        Some(encoding) if encoding == UTF_16BE => u16::from_be_bytes,
        _ => return (page.into(), 1),
    };
    (page.as_chunks().0.iter().map(|unit| u8::try_from(read(*unit)).unwrap_or(b'?')).collect(), 2)
}

fn attribute<'a>(tag: &'a StartTag<usize>, name: &str) -> Option<Cow<'a, str>> {
    tag.attributes.get(name.as_bytes()).map(|value| String::from_utf8_lossy(value))
}

fn loads_element(script: &StartTag<usize>) -> bool {
    attribute(script, "src").is_some_and(|url| url.contains("fault-line."))
}

fn declared_encoding(meta: &StartTag<usize>) -> Option<&'static Encoding> {
    let label = attribute(meta, "charset").or_else(|| {
        attribute(meta, "http-equiv")?;
        let content = attribute(meta, "content")?.to_ascii_lowercase();
        Some(content.split_once("charset=")?.1.trim_matches(['"', '\'', ';']).to_owned().into())
    })?;
    // A page in which this could be read is not in UTF-16, whatever it says.
    Encoding::for_label(label.as_bytes()).map(Encoding::output_encoding)
}

/// Reads the value of `--site` or `--base`, and gives the URL of its folder.
pub(super) fn read_folder(option: &str, url: &str) -> Result<String, CliError> {
    let folder = url.split(['?', '#']).next().unwrap_or_default();
    let folder = folder.trim_end_matches("index.html").trim_end_matches(SCRIPT);
    let is_absolute = ["https://", "http://", "/"].iter().any(|start| folder.starts_with(start));
    if !is_absolute || folder.ends_with(".html") {
        return Err(CliError::bad_input(format!(
            "{option}: “{url}” is not the URL of a folder, such as https://example.org/folder/ \
             or /folder/"
        )));
    }
    Ok(format!("{}/", utf8_percent_encode(folder.trim_end_matches('/'), ESCAPED)))
}

/// The tag for a page of the site in `root`.
pub(super) fn for_page(page: &Page, root: &Path, locations: &Locations) -> String {
    let Locations { into, site, base } = locations;
    let depth = page.path.ancestors().skip(1).take_while(|folder| *folder != root).count();
    let folder = format!("{}{into}/", base.clone().unwrap_or_else(|| "../".repeat(depth)));
    // The reader never sees a block as text. But a page must not wait for another host.
    let waits = site.is_none() && !page.blocks.is_empty();
    let blocking = if waits { " blocking=\"render\"" } else { "" };
    format!(
        "<script defer{blocking} charset=\"utf-8\" src=\"{}{SCRIPT}\" \
         {MARK}=\"{folder}{PICTURES}\"></script>",
        site.as_ref().unwrap_or(&folder)
    )
}

/// The bytes of a page with this tag, and without an earlier one.
pub(super) fn added_to(bytes: &[u8], head: &Head, tag: &str) -> Vec<u8> {
    let Head { encoding, position, ref earlier, .. } = *head;
    let tag: Vec<u8> = if encoding == UTF_16LE {
        tag.encode_utf16().flat_map(u16::to_le_bytes).collect()
    } else if encoding == UTF_16BE {
        tag.encode_utf16().flat_map(u16::to_be_bytes).collect()
    } else {
        tag.into()
    };
    [&bytes[..position], &tag, &bytes[position..earlier.start], &bytes[earlier.end..]].concat()
}
