//! The parts of a saved mail that are encoded in base64 or as quoted-printable (RFC 2045).

use base64::Engine;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use faultline_scenario::decode_text;
use quoted_printable::ParseMode;

const HEADER: &str = "content-transfer-encoding:";

/// The texts of the encoded parts. A part that is no text, such as a picture, is left out.
pub(super) fn decoded_parts(mail: &str) -> Vec<String> {
    let lower = mail.to_ascii_lowercase();
    let headers = lower.match_indices(HEADER).map(|(start, _)| start);
    let starts: Vec<usize> = headers.chain([mail.len()]).collect();
    let decode = |bounds: &[usize]| {
        let part = bounds[0] + HEADER.len()..bounds[1];
        let encoding = lower[part.clone()].trim_start();
        let body = mail[part].lines().map(str::trim_end).skip_while(|line| !line.is_empty());
        if encoding.starts_with("base64") {
            decode_text(&from_base64(body)?).ok()
        } else if encoding.starts_with("quoted-printable") {
            // Headers of the next part follow, which may be in another encoding of characters.
            let bytes = from_quoted(&body.collect::<Vec<_>>().join("\n"));
            Some(String::from_utf8_lossy(&bytes).into_owned())
        } else {
            None
        }
    };
    starts.windows(2).filter_map(decode).collect()
}

/// Decodes the lines up to the first empty one or the boundary.
fn from_base64<'a>(lines: impl Iterator<Item = &'a str>) -> Option<Vec<u8>> {
    let lines = lines.skip_while(|line| line.is_empty());
    let packed: String = lines.take_while(|it| !it.is_empty() && !it.starts_with('-')).collect();
    STANDARD_NO_PAD.decode(packed.trim_end_matches('=')).ok()
}

/// Decodes quoted-printable. What is no escape stays, and what is not ASCII is left out.
pub(super) fn from_quoted(text: &str) -> Vec<u8> {
    quoted_printable::decode(text, ParseMode::Robust).expect("only the strict mode has errors")
}
