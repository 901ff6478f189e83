package servercmd

import (
	"io"
	"log/slog"

	"github.com/tutti-io/tutti/internal/config"
)

// newLogger returns the configured logger and its level, which can be changed at run time.
func newLogger(out io.Writer, cfg config.Config) (*slog.Logger, *slog.LevelVar) {
	level := new(slog.LevelVar)
	if err := level.UnmarshalText([]byte(cfg.LogLevel)); err != nil {
		level.Set(slog.LevelInfo) // unreachable: package config validates the level
	}
	options := &slog.HandlerOptions{Level: level}
	if cfg.LogFormat == "json" {
		return slog.New(slog.NewJSONHandler(out, options)), level
	}
	return slog.New(slog.NewTextHandler(out, options)), level
}
