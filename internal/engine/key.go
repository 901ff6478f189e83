package engine

// keyBits is the width of the counter in a key. The higher bits hold the partition number.
const keyBits = 51

// Key returns the nth key of a partition.
func Key(partition int32, n int64) int64 { return int64(partition)<<keyBits + n }

// PartitionOf returns the partition that generated key.
func PartitionOf(key int64) int32 { return int32(key >> keyBits) }
