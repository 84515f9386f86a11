//! The pictures of keys, trees and batches.
