//! How wide texts are. A layout cannot ask a browser, so it assumes the widths of Helvetica, which
//! Arial and Liberation Sans share; a painter fits any other font to them. The widths in most
//! other writing systems are only estimates, to which nothing is fitted.

use super::geometry::Point;
use super::scripts::{estimated_width, split_at_break};

/// The fonts that have the assumed widths, as CSS names them.
pub const FONT_FAMILY: &str = "Arial, 'Liberation Sans', Helvetica, sans-serif";

/// The size and weight of a text.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Font {
    /// Its size in pixels.
    pub size: f32,
    /// Whether it is bold.
    pub is_bold: bool,
}

/// The widths of the characters from the space to the tilde, in thousandths of the size.
const REGULAR: [u16; 95] = [
    278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278, 556, 556, 556,
    556, 556, 556, 556, 556, 556, 556, 278, 278, 584, 584, 584, 556, 1015, 667, 667, 722, 722, 667,
    611, 778, 722, 278, 500, 667, 556, 833, 722, 778, 667, 778, 722, 667, 611, 722, 667, 944, 667,
    667, 611, 278, 278, 278, 469, 556, 333, 556, 556, 500, 556, 556, 278, 556, 556, 222, 222, 500,
    222, 833, 556, 556, 556, 556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334, 260, 334, 584,
];
const BOLD: [u16; 95] = [
    278, 333, 474, 556, 556, 889, 722, 238, 333, 333, 389, 584, 278, 333, 278, 278, 556, 556, 556,
    556, 556, 556, 556, 556, 556, 556, 333, 333, 584, 584, 584, 611, 975, 722, 722, 722, 722, 667,
    611, 778, 722, 278, 556, 722, 611, 833, 722, 778, 667, 778, 722, 667, 611, 722, 667, 944, 667,
    667, 611, 333, 278, 333, 584, 556, 333, 556, 611, 556, 611, 556, 333, 611, 611, 278, 278, 556,
    278, 889, 611, 611, 611, 611, 389, 556, 333, 611, 556, 778, 556, 556, 500, 389, 280, 389, 584,
];
/// The same from Ά to ώ and from Ѐ to џ, regular and bold.
const GREEK: [[u16; 73]; 2] = [
    [
        667, 278, 784, 838, 384, 584, 774, 584, 855, 752, 222, 667, 667, 551, 668, 667, 611, 722,
        778, 278, 667, 668, 833, 722, 650, 778, 722, 667, 584, 618, 611, 667, 798, 667, 835, 748,
        278, 667, 578, 446, 556, 222, 547, 578, 575, 500, 557, 446, 441, 556, 556, 222, 500, 500,
        576, 500, 448, 556, 690, 569, 482, 617, 395, 547, 648, 525, 713, 781, 222, 547, 556, 547,
        781,
    ],
    [
        722, 333, 853, 906, 474, 584, 825, 584, 927, 838, 278, 722, 722, 601, 719, 667, 611, 722,
        778, 278, 722, 667, 833, 722, 644, 778, 722, 667, 584, 600, 611, 667, 821, 667, 809, 802,
        278, 667, 615, 451, 611, 278, 582, 615, 610, 556, 606, 475, 460, 611, 541, 278, 558, 556,
        612, 556, 445, 611, 766, 619, 520, 684, 446, 582, 715, 576, 753, 845, 278, 582, 611, 582,
        845,
    ],
];
const CYRILLIC: [[u16; 96]; 2] = [
    [
        667, 667, 865, 542, 719, 667, 278, 278, 500, 1057, 1010, 854, 583, 722, 635, 719, 667, 656,
        667, 542, 677, 667, 923, 604, 719, 719, 583, 656, 833, 722, 778, 719, 667, 722, 611, 635,
        760, 667, 740, 667, 917, 938, 792, 885, 656, 719, 1010, 722, 556, 573, 531, 365, 583, 556,
        669, 458, 559, 559, 438, 583, 688, 552, 556, 542, 556, 500, 458, 500, 823, 500, 573, 521,
        802, 823, 625, 719, 521, 510, 750, 542, 556, 556, 556, 365, 510, 500, 222, 278, 222, 906,
        812, 556, 438, 559, 500, 552,
    ],
    [
        667, 669, 885, 567, 711, 667, 278, 276, 556, 1094, 1062, 875, 610, 722, 622, 719, 722, 719,
        722, 567, 712, 667, 904, 626, 719, 719, 610, 702, 833, 722, 778, 719, 667, 722, 611, 622,
        854, 667, 730, 703, 1005, 1019, 870, 979, 719, 711, 1031, 719, 556, 618, 615, 417, 635,
        556, 709, 497, 615, 615, 500, 635, 740, 604, 611, 604, 611, 556, 490, 556, 875, 556, 615,
        581, 833, 844, 729, 854, 615, 552, 854, 583, 556, 556, 611, 417, 552, 556, 278, 281, 278,
        969, 906, 611, 500, 615, 556, 604,
    ],
];

impl Font {
    pub(crate) const SMALL: Self = Self { size: 12.0, is_bold: false };
    pub(crate) const SMALL_BOLD: Self = Self { size: 12.0, is_bold: true };
    pub(crate) const HEADING: Self = Self { size: 13.0, is_bold: true };
    pub(crate) const NAME: Self = Self { size: 14.0, is_bold: true };
    pub(crate) const TITLE: Self = Self { size: 15.0, is_bold: true };

    pub(crate) fn line_height(self) -> f32 {
        self.size + 2.0
    }

    /// The width of a text in this font.
    #[must_use]
    pub fn width(self, text: &str) -> f32 {
        let table = if self.is_bold { &BOLD } else { &REGULAR };
        let width = |letter| match letter {
            ' '..='~' => table[letter as usize - ' ' as usize],
            '\u{a0}' | '\u{202f}' | '·' | '‘' | '’' | 'ì'..='ï' | 'Ì'..='Ï' => 278,
            '¡' => 333,
            '«' | '»' | 'à'..='å' | 'è'..='ë' => 556,
            '¿' => 611,
            'ñ'..='ö' | 'ù'..='ü' => table['n' as usize - ' ' as usize],
            'À'..='Å' | 'È'..='Ë' => table['E' as usize - ' ' as usize],
            'Ñ'..='Ö' | 'Ù'..='Ü' => 778,
            '“' | '”' if self.is_bold => 500,
            '“' | '”' => 333,
            'Ά'..='ώ' => GREEK[usize::from(self.is_bold)][letter as usize - 'Ά' as usize],
            'Ѐ'..='џ' => CYRILLIC[usize::from(self.is_bold)][letter as usize - 'Ѐ' as usize],
            // Accents, joiners, marks of direction and selectors of variants.
            '\u{300}'..='\u{36f}' | '\u{200b}'..='\u{200f}' | '\u{fe00}'..='\u{fe0f}' => 0,
            // Other Latin, Greek and Cyrillic letters, and the usual signs of arithmetic.
            '\u{a1}'..='\u{52f}' | '\u{1e00}'..='\u{1fff}' | '–' | '−' | '≤' | '≥' | '≠' => {
                584
            }
            _ => estimated_width(letter).unwrap_or(1000),
        };
        text.chars().map(|letter| f32::from(width(letter))).sum::<f32>() * self.size / 1000.0
    }

    /// The width of the longest of these lines.
    pub(crate) fn widest(self, lines: &[String]) -> f32 {
        lines.iter().map(|line| self.width(line)).fold(0.0, f32::max)
    }

    pub(crate) fn measure(self, text: &str) -> Point {
        Point::new(self.width(text), self.line_height())
    }

    /// The lines of a text. Only a single word can be wider than `width_max`.
    pub(crate) fn wrap(self, text: &str, width_max: f32) -> Vec<String> {
        let mut lines: Vec<String> = Vec::new();
        for mut rest in text.split(' ') {
            let mut gap = " ";
            while !rest.is_empty() {
                let (word, later) = split_at_break(rest);
                match lines.last_mut() {
                    Some(line)
                        if self.width(line) + self.width(gap) + self.width(word) <= width_max =>
                    {
                        line.push_str(gap);
                        line.push_str(word);
                    }
                    _ => lines.push(word.to_owned()),
                }
                (rest, gap) = (later, "");
            }
        }
        lines
    }

    /// The lines of a text. A word that is too long for a line goes on in the next one.
    #[must_use]
    pub fn wrap_anywhere(self, text: &str, width_max: f32) -> Vec<String> {
        let mut lines = Vec::new();
        for words in self.wrap(text, width_max) {
            let (mut line, mut used) = (String::new(), 0.0);
            for letter in words.chars() {
                let advance = self.width(letter.encode_utf8(&mut [0; 4]));
                if used + advance > width_max + 0.1 {
                    lines.push(std::mem::take(&mut line));
                    used = 0.0;
                }
                line.push(letter);
                used += advance;
            }
            lines.push(line);
        }
        lines
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_wrapped_between_words_and_loses_none() {
        let lines = Font::SMALL.wrap("n2 is not the  leader, incomprehensibly", 60.0);
        assert_eq!(lines, ["n2 is not", "the leader,", "incomprehensibly"]);
    }

    #[test]
    fn chinese_is_wrapped_between_characters_but_never_before_a_comma_or_after_a_bracket() {
        let lines = Font::SMALL.wrap("n2 不是领导者，请求（写入）失败。", 48.0);
        assert_eq!(lines, ["n2 不是", "领导者，", "请求（写", "入）失", "败。"]);
        assert_eq!(Font::SMALL.wrap("请求者（写）", 48.0), ["请求者", "（写）"]);
    }

    #[test]
    fn a_letter_with_an_accent_is_as_wide_as_without() {
        for font in [Font::SMALL, Font::NAME] {
            assert_eq!(font.width("Él envió según año"), font.width("El envio segun ano"));
        }
    }
}
