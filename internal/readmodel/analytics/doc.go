// Package analytics computes the figures of the console's Analytics page. It performs no I/O.
//
// A Rollup summarizes up to a few thousand finished instances of one process definition, in a few tens of bytes each.
// Package projection stores rollups, and package search passes them to an Analyzer, which returns a Report. Because a
// rollup keeps its instances apart, counts are exact for any period, time zone and filter, and a Finder can list the
// instances behind each number.
//
// A Path says how often an instance ran each element and took each sequence flow. A Fact is anything else that is known
// about an instance, such as the value of a variable or an incident. All times and durations are in milliseconds.
package analytics
