//! Colours as every reader of SVG knows them. Browsers compute `rgba(…)` and, for a mixed colour,
//! `color(srgb …)`, which librsvg paints black.

/// A computed colour as `#rrggbb`, and its opacity; `None` for `none` and other paints.
pub(super) fn plain_colour(computed: &str) -> Option<(String, f64)> {
    let (function, numbers) = computed.strip_suffix(')')?.split_once('(')?;
    let (numbers, scale) = match function {
        "rgb" | "rgba" => (numbers, 1.0),
        "color" => (numbers.strip_prefix("srgb ")?, 255.0),
        _ => return None,
    };
    let numbers = numbers.split([' ', ',', '/']).filter(|number| !number.is_empty());
    let mut numbers = numbers.map(|number| number.parse::<f64>().unwrap_or(f64::NAN));
    let mut colour = String::from("#");
    for _ in 0..3 {
        let channel = (numbers.next()? * scale).round() as u8;
        colour.push_str(&format!("{channel:02x}"));
    }
    Some((colour, numbers.next().unwrap_or(1.0)))
}

/// An opacity with three decimal places.
pub(super) fn opacity_text(opacity: f64) -> String {
    if opacity >= 1.0 { "1".to_owned() } else { format!("{:.3}", opacity.max(0.0)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn computed_colours_become_hexadecimal() {
        assert_eq!(plain_colour("rgb(1, 128, 255)"), Some(("#0180ff".to_owned(), 1.0)));
        assert_eq!(plain_colour("color(srgb 1 0.2 0 / 0.5)"), Some(("#ff3300".to_owned(), 0.5)));
        assert_eq!(plain_colour("none"), None);
        assert_eq!([1.0, 0.25, f64::NAN].map(opacity_text), ["1", "0.250", "0.000"]);
    }
}
