package config

import (
	"fmt"
	"strings"
	"time"
)

// setProcessRetention parses a list of PROCESS_ID=DURATION. The ids are values, not keys, because their case matters.
func setProcessRetention(c *Config, value string) error {
	if c.ProcessRetention = nil; strings.TrimSpace(value) == "" {
		return nil
	}
	c.ProcessRetention = map[string]time.Duration{}
	for entry := range strings.SplitSeq(value, ",") {
		id, text, hasAge := strings.Cut(entry, "=")
		if id = strings.TrimSpace(id); !hasAge || id == "" {
			return fmt.Errorf("expected PROCESS_ID=DURATION, such as order=30d, found %q", entry)
		}
		if _, exists := c.ProcessRetention[id]; exists {
			return fmt.Errorf("the process %s is listed twice", id)
		}
		var age Duration
		if err := durationSetter(func(*Config) *Duration { return &age }, true)(c, text); err != nil {
			return fmt.Errorf("process %s: %w", id, err)
		}
		c.ProcessRetention[id] = time.Duration(age)
	}
	return nil
}
