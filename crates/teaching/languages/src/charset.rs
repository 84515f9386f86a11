//! Reads a PO file in the charset that its header names.

use crate::po::{self, File};
use crate::po_parser::Parser;
use encoding_rs::Encoding;
use faultline_scenario::decode_text;
use std::borrow::Cow;
use yore::{CodePage, code_pages};

/// Reads the bytes of a PO file. If it has a byte order mark or names no charset, it is decoded
/// like any other text file.
///
/// # Errors
/// If its charset is not supported, if a text is not in that charset, or as [`po::read`].
pub fn read_po(bytes: &[u8]) -> Result<File, String> {
    let (None, Some(name)) = (Encoding::for_bom(bytes), declared_name(bytes)) else {
        return po::read(&decode_text(bytes).map_err(|error| error.to_string())?);
    };
    let charset = Charset::named(&name).ok_or_else(|| {
        format!("the charset {name:.40} is not supported; convert the file with msgconv -t UTF-8")
    })?;
    let decode_escapes = |bytes: &[u8]| {
        let (text, is_lossy) = charset.decode(bytes);
        (!is_lossy).then(|| text.into_owned())
    };
    let (text, is_lossy) = charset.decode(bytes);
    let mut parser = Parser::new(&text, &decode_escapes);
    parser.is_lossy = is_lossy;
    po::read_all(parser)
}

/// The charset in the header, in capitals. ASCII and the placeholder of a template name none.
fn declared_name(bytes: &[u8]) -> Option<String> {
    let header_of = |text: &str| {
        let mut parser = Parser::new(text, &|bytes| Some(String::from_utf8_lossy(bytes).into()));
        std::iter::from_fn(|| parser.next_entry().ok()?).find(po::Entry::is_header)
    };
    let ascii: String =
        bytes.iter().map(|&byte| if byte.is_ascii() { char::from(byte) } else { '?' }).collect();
    // In Shift JIS, Big5 and GBK, the second byte of a character can look like a backslash.
    let header = header_of(&ascii).or_else(|| header_of(&ascii.replace("?\\", "?")))?;
    let fields = header.translation.to_ascii_uppercase();
    let (_, value) = fields.split_once("CHARSET=")?;
    let name = value.trim_start_matches([' ', '"']).split([' ', '\t', '\n', ';', '"']).next()?;
    (!["", "CHARSET", "ASCII", "US-ASCII"].contains(&name)).then(|| name.to_owned())
}

#[derive(Clone, Copy)]
enum Charset {
    Web(&'static Encoding),
    Dos(&'static dyn CodePage),
}

impl Charset {
    /// Gettext takes its names from iconv, which has more of them than the Encoding Standard.
    fn named(name: &str) -> Option<Self> {
        let short = name.replace(['-', '_'], "").replace("WINDOWS", "CP").replace("IBM", "CP");
        let label = match short.as_str() {
            "CP437" => return Some(Self::Dos(&code_pages::CP437)),
            "CP737" => return Some(Self::Dos(&code_pages::CP737)),
            "CP850" => return Some(Self::Dos(&code_pages::CP850)),
            "CP852" => return Some(Self::Dos(&code_pages::CP852)),
            "CP855" => return Some(Self::Dos(&code_pages::CP855)),
            "CP857" => return Some(Self::Dos(&code_pages::CP857)),
            "CP874" | "TIS620" => "windows-874",
            "CP932" => "Shift_JIS",
            "CP936" | "EUCCN" => "GBK",
            "CP949" | "EUCKR" | "UHC" => "EUC-KR",
            "CP950" | "BIG5HKSCS" => "Big5",
            "EUCJP" => "EUC-JP",
            "KOI8R" => "KOI8-R",
            "KOI8U" => "KOI8-U",
            "LATIN7" => "ISO-8859-13",
            "LATIN8" => "ISO-8859-14",
            "LATIN9" => "ISO-8859-15",
            "LATIN10" | "ISO885916" => "ISO-8859-16",
            "MACCYRILLIC" => "x-mac-cyrillic",
            "MACROMAN" => "macintosh",
            other => other,
        };
        let encoding = [label, name].iter().find_map(|it| Encoding::for_label(it.as_bytes()))?;
        encoding.is_ascii_compatible().then_some(Self::Web(encoding))
    }

    /// The text, and whether bytes had to be replaced by U+FFFD.
    fn decode(self, bytes: &[u8]) -> (Cow<'_, str>, bool) {
        match self {
            Self::Web(encoding) => encoding.decode_without_bom_handling(bytes),
            Self::Dos(page) => (page.decode_lossy(bytes), page.decode(bytes).is_err()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Reads a file that has the same bytes as its translator's name and as its translation.
    fn translation(charset: &str, text: &[u8]) -> Result<String, String> {
        let start = b"# It had charset=KOI8-R\nmsgid \"\" msgstr \"Last-Translator: ";
        let middle = format!(" <>\\nContent-Type: text/plain; char\" \"set={charset}\\n\"\n");
        let file = [start, text, middle.as_bytes(), b"msgid \"a\" msgstr \"", text, b"\""].concat();
        Ok(read_po(&file)?.entries.remove(0).translation)
    }

    #[test]
    fn a_text_is_read_in_the_charset_of_the_header() {
        for (charset, bytes, text) in [
            ("ISO-8859-2", &b"Podr\xf3\xbf"[..], "Podróż"),
            ("iso_8859-2", b"PODR\xd3\xaf", "PODRÓŻ"),
            ("latin-2", br"Podr\363\xbf", "Podróż"),
            ("utf8", "Podróż".as_bytes(), "Podróż"),
            ("CHARSET", "Podróż".as_bytes(), "Podróż"),
            ("ISO-8859-15", b"\xa4", "€"),
            ("KOI8-R", b"\xc4\xc1", "да"),
            ("windows-1251", b"\xe4\xe0", "да"),
            ("CP850", b"S\xa1", "Sí"),
            ("CP932", b"\x95\x5c", "表"),
            ("BIG5", b"\xb3\x5c\xa5\x5c", "許功"),
            ("GB2312", b"\xc4\xbf\xc2\xbc", "目录"),
            ("CP949", b"\xc7\xd1", "한"),
        ] {
            assert_eq!(translation(charset, bytes).as_deref(), Ok(text), "{charset}");
        }
    }

    #[test]
    fn a_byte_order_mark_overrules_the_header() {
        let file = "\u{feff}msgid \"\" msgstr \"charset=ISO-8859-2\" msgid \"a\" msgstr \"ż\"";
        assert_eq!(read_po(file.as_bytes()).expect("it is UTF-8").entries[0].translation, "ż");
    }

    #[test]
    fn only_a_text_that_would_be_misread_is_refused() {
        let error = |charset| translation(charset, b"Podr\xf3\xbf").expect_err(charset);
        assert_eq!(error("UTF-8"), "line 3: the text is not in the charset that the header names");
        assert!(error("VISCII").starts_with("the charset VISCII is not supported"));
        let file =
            b"# Jos\xe9\nmsgid \"\" msgstr \"charset=UTF-8\" msgid \"a\" msgstr \"\xc3\xa9\"";
        assert_eq!(read_po(file).expect("only a comment is damaged").entries[0].translation, "é");
    }
}
