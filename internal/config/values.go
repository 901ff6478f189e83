package config

import (
	"errors"
	"fmt"
	"math"
	"net"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Duration is a time.Duration that is parsed by ParseDuration.
type Duration time.Duration

// stringSetter returns a setter that stores a non-empty string in field. Like the other setters in this file, it
// validates the raw value first.
func stringSetter(field func(*Config) *string) func(*Config, string) error {
	return func(c *Config, value string) error {
		if strings.TrimSpace(value) == "" {
			return errors.New("expected a value, found none")
		}
		*field(c) = value
		return nil
	}
}

func enumSetter(field func(*Config) *string, allowed ...string) func(*Config, string) error {
	return func(c *Config, value string) error {
		value = strings.ToLower(strings.TrimSpace(value))
		if !slices.Contains(allowed, value) {
			return fmt.Errorf("expected %s, found %q", strings.Join(allowed, " or "), value)
		}
		*field(c) = value
		return nil
	}
}

// logLevelSetter returns a setter that accepts slog and Log4j level names.
func logLevelSetter(field func(*Config) *string) func(*Config, string) error {
	return func(c *Config, value string) error {
		switch strings.ToLower(strings.TrimSpace(value)) {
		case "debug", "trace", "all":
			*field(c) = "debug"
		case "info":
			*field(c) = "info"
		case "warn", "warning":
			*field(c) = "warn"
		case "error", "fatal", "off":
			*field(c) = "error"
		default:
			return fmt.Errorf("expected debug, info, warn or error, found %q", value)
		}
		return nil
	}
}

func intSetter(field func(*Config) *int, least, most int) func(*Config, string) error {
	return func(c *Config, value string) error {
		n, err := strconv.Atoi(strings.TrimSpace(value))
		if err != nil || n < least || n > most {
			return fmt.Errorf("expected a whole number from %d to %d, found %q", least, most, value)
		}
		*field(c) = n
		return nil
	}
}

func boolSetter(field func(*Config) *bool) func(*Config, string) error {
	return func(c *Config, value string) error {
		switch strings.ToLower(strings.TrimSpace(value)) {
		case "true", "yes", "on", "1":
			*field(c) = true
		case "false", "no", "off", "0":
			*field(c) = false
		default:
			return fmt.Errorf("expected true or false, found %q", value)
		}
		return nil
	}
}

// negatedBoolSetter returns a setter that stores the opposite of a boolean value.
func negatedBoolSetter(field func(*Config) *bool) func(*Config, string) error {
	return func(c *Config, value string) error {
		err := boolSetter(field)(c, value)
		if err == nil {
			*field(c) = !*field(c)
		}
		return err
	}
}

func addressSetter(field func(*Config) *string, mayBeOff bool) func(*Config, string) error {
	return func(c *Config, value string) error {
		value = strings.TrimSpace(value)
		if mayBeOff && strings.EqualFold(value, Off) {
			*field(c) = Off
			return nil
		}
		host, port, err := net.SplitHostPort(value)
		if err != nil {
			return fmt.Errorf("expected an address such as 127.0.0.1:8080 or :8080, found %q", value)
		}
		if err := checkPort(port); err != nil {
			return err
		}
		*field(c) = net.JoinHostPort(host, port)
		return nil
	}
}

// portSetter returns a setter that replaces the port of an address.
func portSetter(field func(*Config) *string) func(*Config, string) error {
	return func(c *Config, value string) error {
		value = strings.TrimSpace(value)
		if err := checkPort(value); err != nil {
			return err
		}
		host := "127.0.0.1"
		if h, _, err := net.SplitHostPort(*field(c)); err == nil {
			host = h
		}
		*field(c) = net.JoinHostPort(host, value)
		return nil
	}
}

// hostSetter returns a setter that replaces the host of an address.
func hostSetter(field func(*Config) *string) func(*Config, string) error {
	return func(c *Config, value string) error {
		_, port, err := net.SplitHostPort(*field(c))
		if err != nil {
			return fmt.Errorf("there is no port to go with the host %q", value)
		}
		*field(c) = net.JoinHostPort(strings.Trim(strings.TrimSpace(value), "[]"), port)
		return nil
	}
}

// hostListSetter returns a setter for comma-separated host names without scheme or port.
func hostListSetter(field func(*Config) *[]string) func(*Config, string) error {
	return func(c *Config, value string) error {
		var names []string
		for name := range strings.SplitSeq(value, ",") {
			name = strings.TrimSpace(name)
			if name == "" {
				continue
			}
			if strings.ContainsAny(name, ":/ ") || strings.Contains(name, "*") && name != "*" {
				return fmt.Errorf("expected names such as tutti.example.com, separated by commas, or *, found %q", name)
			}
			names = append(names, name)
		}
		*field(c) = names
		return nil
	}
}

// networkListSetter returns a setter for comma-separated IP addresses and CIDR networks.
func networkListSetter(field func(*Config) *[]netip.Prefix) func(*Config, string) error {
	return func(c *Config, value string) error {
		var found []netip.Prefix
		for text := range strings.SplitSeq(value, ",") {
			if text = strings.TrimSpace(text); text == "" {
				continue
			}
			network, err := netip.ParsePrefix(text)
			if err != nil {
				var address netip.Addr
				if address, err = netip.ParseAddr(text); err != nil {
					return fmt.Errorf(
						"expected addresses such as 10.0.0.2 and networks such as 10.0.0.0/8, separated by commas, found %q", text)
				}
				address = address.Unmap()
				network = netip.PrefixFrom(address, address.BitLen())
			}
			found = append(found, network.Masked())
		}
		*field(c) = found
		return nil
	}
}

func checkPort(port string) error {
	_, err := strconv.ParseUint(port, 10, 16)
	if err != nil {
		return fmt.Errorf("expected a port from 0 to 65535, found %q", port)
	}

	return nil
}

func sizeSetter(field func(*Config) *int64) func(*Config, string) error {
	return boundedSizeSetter(field, "1GB")
}

func boundedSizeSetter(field func(*Config) *int64, limit string) func(*Config, string) error {
	return func(c *Config, value string) error {
		n, err := ParseSize(value)
		if err != nil {
			return err
		}
		if most, _ := ParseSize(limit); n < 1024 || n > most {
			return fmt.Errorf("expected a size from 1KB to %s, found %q", limit, value)
		}
		*field(c) = n
		return nil
	}
}

func durationSetter(field func(*Config) *Duration, mayBeOff bool) func(*Config, string) error {
	return func(c *Config, value string) error {
		if mayBeOff && (strings.EqualFold(strings.TrimSpace(value), Off) || strings.TrimSpace(value) == "0") {
			*field(c) = 0
			return nil
		}
		d, err := ParseDuration(value)
		if err != nil {
			return err
		}
		if d <= 0 {
			return fmt.Errorf("expected a positive duration, found %q", value)
		}
		*field(c) = Duration(d)
		return nil
	}
}

var sizePattern = regexp.MustCompile(`^(?i)(\d{1,15})\s*([kmg]?)i?b?$`)

// ParseSize parses a byte size such as 1024, 4MB or 512 KiB. All units are powers of 1024.
func ParseSize(value string) (int64, error) {
	parts := sizePattern.FindStringSubmatch(strings.TrimSpace(value))
	if parts == nil {
		return 0, fmt.Errorf("expected a size such as 4MB, found %q", value)
	}
	n, err := strconv.ParseInt(parts[1], 10, 64)
	shift := map[string]int{"": 0, "k": 10, "m": 20, "g": 30}[strings.ToLower(parts[2])]
	if err != nil || n > math.MaxInt64>>shift {
		return 0, fmt.Errorf("expected a size that fits 64 bits, found %q", value)
	}
	return n << shift, nil
}

var (
	isoDurationPattern = regexp.MustCompile(
		`^(?i)P(?:(\d{1,9})W)?(?:(\d{1,9})D)?(?:T(?:(\d{1,9})H)?(?:(\d{1,9})M)?(?:(\d{1,9})(?:\.(\d{1,9}))?S)?)?$`)
	simpleDurationPattern = regexp.MustCompile(`^(\d{1,15})\s*(ms|s|m|h|d|w)?$`)
)

// ParseDuration parses a duration such as 5s, 1h30m, 30d, PT5S or P30D. A plain number means milliseconds.
func ParseDuration(value string) (time.Duration, error) {
	value = strings.TrimSpace(value)
	if parts := simpleDurationPattern.FindStringSubmatch(strings.ToLower(value)); parts != nil {
		unit := map[string]time.Duration{
			"": time.Millisecond, "ms": time.Millisecond, "s": time.Second, "m": time.Minute,
			"h": time.Hour, "d": 24 * time.Hour, "w": 7 * 24 * time.Hour,
		}[parts[2]]
		return sumDurations(value, []string{parts[1]}, []time.Duration{unit})
	}
	if parts := isoDurationPattern.FindStringSubmatch(value); parts != nil && len(value) > 2 &&
		!strings.HasSuffix(strings.ToUpper(value), "T") {
		fraction := (parts[6] + "000000000")[:9]
		units := []time.Duration{7 * 24 * time.Hour, 24 * time.Hour, time.Hour, time.Minute, time.Second, time.Nanosecond}
		return sumDurations(value, append(parts[1:6:6], fraction), units)
	}
	if d, err := time.ParseDuration(value); err == nil {
		return d, nil
	}
	return 0, fmt.Errorf("expected a duration such as 5s, 30d or PT5S, found %q", value)
}

// sumDurations returns the sum of amounts[i] * units[i], or an error on overflow.
func sumDurations(value string, amounts []string, units []time.Duration) (time.Duration, error) {
	var sum time.Duration
	for i, amount := range amounts {
		if amount == "" {
			continue
		}
		n, err := strconv.ParseInt(amount, 10, 64)
		if err != nil || n > int64((math.MaxInt64-sum)/units[i]) {
			return 0, fmt.Errorf("expected a duration of at most 292 years, found %q", value)
		}
		sum += time.Duration(n) * units[i]
	}
	return sum, nil
}
