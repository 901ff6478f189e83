package servercmd

import (
	"io"
	"log/slog"

	"github.com/tutti-io/tutti/internal/config"
)

// newLogger returns the configured logger and its level, which can be changed at run time.
func newLogger(stdout, stderr io.Writer, cfg config.Config) (*slog.Logger, *slog.LevelVar) {
	level := new(slog.LevelVar)
	if err := level.UnmarshalText([]byte(cfg.LogLevel)); err != nil {
		level.Set(slog.LevelInfo) // unreachable: package config validates the level
	}
	options := &slog.HandlerOptions{Level: level}
	switch cfg.LogFormat {
	case "stackdriver": // its consumers treat every line on standard error as an error
		options.ReplaceAttr = stackdriverAttr
		return slog.New(slog.NewJSONHandler(stdout, options)), level
	case "json":
		return slog.New(slog.NewJSONHandler(stderr, options)), level
	}
	return slog.New(slog.NewTextHandler(stderr, options)), level
}

// stackdriverAttr renames the level and the message to the fields of Google Cloud Logging.
func stackdriverAttr(groups []string, a slog.Attr) slog.Attr {
	level, isLevel := a.Value.Any().(slog.Level)
	switch {
	case len(groups) > 0:
	case a.Key == slog.MessageKey:
		a.Key = "message"
	case a.Key == slog.LevelKey && level == slog.LevelWarn:
		return slog.String("severity", "WARNING")
	case a.Key == slog.LevelKey && isLevel:
		a.Key = "severity"
	}
	return a
}
